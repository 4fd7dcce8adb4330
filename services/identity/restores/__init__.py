"""After a restore: withdrawn rights and credentials stay withdrawn, and staff review the rest."""

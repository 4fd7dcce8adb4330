"""After a restore: what was ended or sent stays so, and staff learn what was lost."""

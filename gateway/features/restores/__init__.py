"""The report of a restore, and its review."""

"""After a restore: protections hold, no number is issued again, and nothing is billed twice."""

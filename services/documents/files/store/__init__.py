"""Files: database queries."""

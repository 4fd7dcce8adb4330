"""People: database queries."""

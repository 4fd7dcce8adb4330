"""Login: database queries."""

"""Search: database queries."""

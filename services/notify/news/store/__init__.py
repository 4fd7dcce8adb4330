"""News: database queries."""

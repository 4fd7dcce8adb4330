"""Case types: database queries."""

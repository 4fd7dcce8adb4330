"""Updates: database queries."""

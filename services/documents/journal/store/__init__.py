"""Journal: database queries."""

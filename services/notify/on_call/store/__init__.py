"""On call: database queries."""

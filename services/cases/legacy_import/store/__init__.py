"""Legacy import: database queries."""

"""Orders: operator portal pages."""

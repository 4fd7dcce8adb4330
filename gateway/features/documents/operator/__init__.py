"""Documents: operator portal pages."""

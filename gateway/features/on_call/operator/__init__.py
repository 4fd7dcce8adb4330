"""On call: operator portal pages."""

"""Cases: operator portal pages."""

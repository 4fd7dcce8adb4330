"""Administration: operator portal pages."""

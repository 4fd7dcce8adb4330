"""Contact points."""

"""Case types."""

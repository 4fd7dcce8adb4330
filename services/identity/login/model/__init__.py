"""Login: database tables."""

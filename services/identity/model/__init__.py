"""Database tables shared by identity's features."""

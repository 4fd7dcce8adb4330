"""Database tables for login."""

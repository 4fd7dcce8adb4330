"""Database tables for deliveries and notification preferences."""

"""Delivery: database tables."""

"""Delivery: database queries."""

"""Trenches, shut-offs and surveys near a position. Only reads; imports the shared store."""

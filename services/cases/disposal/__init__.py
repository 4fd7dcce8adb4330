"""Deletion of ended cases whose retention period has passed."""

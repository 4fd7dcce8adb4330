"""Freezes."""

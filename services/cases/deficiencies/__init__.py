"""Deficiencies."""

"""Deficiencies: database queries."""

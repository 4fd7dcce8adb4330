"""Contractor portal pages of the `firms` feature."""

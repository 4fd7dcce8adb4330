"""Contractor portal pages of the `completion` feature."""

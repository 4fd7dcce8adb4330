"""Contractor portal pages of the `cases` feature."""

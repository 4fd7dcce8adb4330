"""Contractor portal pages of the `drafts` feature."""

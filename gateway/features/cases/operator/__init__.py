"""Operator portal pages of the `cases` feature."""

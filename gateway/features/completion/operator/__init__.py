"""Operator portal pages of the `completion` feature."""

"""Operator portal pages of the `incidents` feature."""

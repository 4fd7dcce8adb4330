"""Operator portal pages of the `documents` feature."""

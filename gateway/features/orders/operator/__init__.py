"""Operator portal pages of the `orders` feature."""

"""Operator portal pages of the `accounts` feature."""

"""Operator portal pages of the `imports` feature."""

"""Operator portal pages of the `on_call` feature."""

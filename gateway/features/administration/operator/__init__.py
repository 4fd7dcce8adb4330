"""Operator portal pages of the `administration` feature."""

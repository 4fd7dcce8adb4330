"""Operator portal pages of the `seminars` feature."""

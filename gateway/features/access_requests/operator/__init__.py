"""Operator portal pages of the `access_requests` feature."""

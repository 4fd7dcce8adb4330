"""Completion: operator portal pages."""

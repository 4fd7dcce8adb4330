"""Seminars: operator portal pages."""

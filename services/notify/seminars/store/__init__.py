"""Seminars: database queries."""

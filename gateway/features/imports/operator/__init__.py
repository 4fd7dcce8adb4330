"""Imports: operator portal pages."""

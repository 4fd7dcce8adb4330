"""Imports: API routes for staff."""

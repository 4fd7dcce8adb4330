"""Firms: API routes for staff."""

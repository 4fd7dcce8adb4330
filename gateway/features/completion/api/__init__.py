"""Completion: API routes for firms."""

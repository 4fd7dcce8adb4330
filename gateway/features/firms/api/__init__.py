"""Firms: API routes for firms."""

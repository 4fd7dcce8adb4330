"""Accounts: API routes for firms."""

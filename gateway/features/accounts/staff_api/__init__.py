"""Accounts: API routes for staff."""

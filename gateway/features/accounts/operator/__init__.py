"""Accounts: operator portal pages."""

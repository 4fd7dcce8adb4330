"""Accounts: pages in both portals."""

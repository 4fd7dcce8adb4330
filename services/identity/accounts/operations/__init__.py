"""Accounts: RPC operations."""

"""Parties: RPC operations."""

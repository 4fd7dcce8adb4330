"""Deficiencies: RPC operations."""

"""Freezes: RPC operations."""

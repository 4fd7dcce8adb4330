"""Completion: RPC operations."""

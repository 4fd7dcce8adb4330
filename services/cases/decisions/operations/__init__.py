"""Decisions: RPC operations."""

"""Zones: RPC operations."""

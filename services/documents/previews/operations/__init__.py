"""Previews: RPC operations."""

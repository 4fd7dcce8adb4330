"""Search: RPC operations."""

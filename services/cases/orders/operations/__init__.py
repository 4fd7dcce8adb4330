"""Orders: RPC operations."""

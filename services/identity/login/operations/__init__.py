"""Login: RPC operations."""

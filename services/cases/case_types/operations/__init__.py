"""Case types: RPC operations."""

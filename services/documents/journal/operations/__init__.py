"""Journal: RPC operations."""

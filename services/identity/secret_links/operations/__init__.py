"""Secret links: RPC operations."""

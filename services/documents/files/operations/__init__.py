"""Files: RPC operations."""

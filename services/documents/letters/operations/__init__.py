"""Letters: RPC operations."""

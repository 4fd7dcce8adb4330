"""On call: RPC operations."""

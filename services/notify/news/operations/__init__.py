"""News: RPC operations."""

"""RPC operations for work orders."""

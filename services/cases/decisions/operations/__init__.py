"""RPC operations for decisions."""

"""RPC operations for firms."""

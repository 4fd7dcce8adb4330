"""RPC operations for account administration."""

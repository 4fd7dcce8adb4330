"""RPC operations for login, factors and sessions."""

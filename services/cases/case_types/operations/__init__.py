"""RPC operations for case types and utility rules."""

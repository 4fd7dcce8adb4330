"""RPC operations for reading and searching cases."""

"""RPC operations for the firms on a case."""

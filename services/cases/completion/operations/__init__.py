"""RPC operations for completion and permit obligations."""

"""RPC operations for uploads and the storage integrity report."""

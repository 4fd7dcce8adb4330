"""RPC operations for calendar feeds and wall displays."""

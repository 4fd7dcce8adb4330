"""RPC operations for opinions and units."""

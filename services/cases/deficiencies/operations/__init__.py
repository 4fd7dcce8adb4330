"""RPC operations for deficiency letters and supplements."""

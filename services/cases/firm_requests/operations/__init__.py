"""RPC operations for requests for more time and for takeovers."""

"""RPC operations for freeze windows and exemptions."""

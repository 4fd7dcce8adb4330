"""RPC operations for drafts."""

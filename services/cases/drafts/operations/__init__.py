"""Drafts: RPC operations."""

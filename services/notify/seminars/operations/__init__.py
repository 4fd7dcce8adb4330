"""Seminars: RPC operations."""

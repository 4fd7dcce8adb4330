"""Firms: RPC operations."""

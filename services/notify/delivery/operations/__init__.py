"""Delivery: RPC operations."""

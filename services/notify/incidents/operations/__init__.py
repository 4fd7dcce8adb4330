"""Incidents: RPC operations."""

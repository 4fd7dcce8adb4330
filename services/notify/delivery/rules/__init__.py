"""Delivery: pure rules."""

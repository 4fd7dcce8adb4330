"""Inbound mail: bounces and replies."""

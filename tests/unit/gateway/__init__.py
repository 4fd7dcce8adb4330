"""Unit tests of the gateway, with a fake RPC client in place of the services."""

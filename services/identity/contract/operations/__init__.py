"""RPC requests accepted by the identity service."""

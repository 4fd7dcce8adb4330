"""Response and value types of the identity service."""

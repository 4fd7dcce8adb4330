"""Response and value types of the cases service."""

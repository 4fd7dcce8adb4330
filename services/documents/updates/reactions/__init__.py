"""Event handlers, with one module per publishing service."""

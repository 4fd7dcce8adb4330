"""Updates: event handlers."""

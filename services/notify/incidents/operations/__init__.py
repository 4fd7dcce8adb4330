"""Request handlers for incidents."""

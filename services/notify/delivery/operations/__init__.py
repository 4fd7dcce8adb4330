"""Request handlers for deliveries, preferences and practice messages."""

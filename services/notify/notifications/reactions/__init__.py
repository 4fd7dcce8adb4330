"""Event handlers, grouped by the subject of the events."""

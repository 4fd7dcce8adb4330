"""A command that traces one case through the services."""

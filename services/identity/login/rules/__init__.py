"""Pure rules for login."""

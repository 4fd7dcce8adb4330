"""Notify tests against a real database, with providers served by the sandbox."""

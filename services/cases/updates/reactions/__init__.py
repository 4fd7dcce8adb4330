"""Handlers for events from the documents, identity and notify services."""

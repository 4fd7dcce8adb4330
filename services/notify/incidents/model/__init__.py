"""Incidents: database tables."""

"""Incidents: database queries."""

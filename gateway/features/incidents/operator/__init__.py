"""Incidents: operator portal pages."""

"""Incidents: pure rules."""

"""Incidents: API routes for staff."""

"""Utility settings, contact points, the go-live checklist, health checks and monitoring.

Imports no other feature.
"""

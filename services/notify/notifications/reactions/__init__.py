"""Notifications: event handlers."""

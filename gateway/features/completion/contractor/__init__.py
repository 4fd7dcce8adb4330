"""Completion: contractor portal pages."""

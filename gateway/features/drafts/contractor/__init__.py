"""Drafts: contractor portal pages."""

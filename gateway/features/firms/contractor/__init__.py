"""Firms: contractor portal pages."""

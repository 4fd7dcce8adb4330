"""Firms: database queries."""

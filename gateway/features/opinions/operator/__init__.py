"""Operator portal pages for opinions and units."""

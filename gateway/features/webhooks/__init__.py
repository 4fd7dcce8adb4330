"""Webhooks of a firm or of the utility, and their delivery log.

Imports no other feature.
"""

"""Retention rules and the log of disposals."""

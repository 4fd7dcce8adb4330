"""Retention rules per case type, and disposal of cases that the archive has confirmed."""

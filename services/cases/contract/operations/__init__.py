"""Requests (commands and queries) that the cases service accepts."""

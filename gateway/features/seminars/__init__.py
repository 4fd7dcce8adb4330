"""Seminars."""

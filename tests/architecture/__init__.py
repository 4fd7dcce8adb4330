"""Tests that enforce the documented architecture and coding rules."""

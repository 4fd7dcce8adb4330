"""Tests of the sandbox through the real client libraries and its web pages."""

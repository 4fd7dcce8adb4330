"""Tests of the documents service and its inspector against a real database."""

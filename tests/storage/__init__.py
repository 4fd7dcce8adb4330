"""Tests of operations and event handlers against a real PostgreSQL."""

"""Test the chassis against a real broker and database, using a small probe service."""

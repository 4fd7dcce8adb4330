"""Tests of the pure rules of lists and search."""

"""Tests of the meters feature."""

"""Unit tests of map layers."""

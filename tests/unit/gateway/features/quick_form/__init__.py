"""Tests of the one-page form."""

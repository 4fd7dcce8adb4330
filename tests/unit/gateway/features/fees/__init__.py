"""Tests of the pages and export for fees."""

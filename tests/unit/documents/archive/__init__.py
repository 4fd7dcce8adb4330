"""Tests of the archive hand-over that need no database."""

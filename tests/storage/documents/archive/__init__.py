"""Tests of the hand-over to the archive, and of the export."""

"""Unit tests of the documents service: domain rules, file inspection and letters."""

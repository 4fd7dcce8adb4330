"""Redacted copies of shielded PDFs."""

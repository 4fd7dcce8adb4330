"""Database queries for a person's audit log and personal data."""

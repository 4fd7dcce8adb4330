"""Database queries of the legacy import."""

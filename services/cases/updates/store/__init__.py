"""Database queries of the updates feature."""

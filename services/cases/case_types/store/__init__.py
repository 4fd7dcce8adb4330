"""Database queries of the case types feature."""

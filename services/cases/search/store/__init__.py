"""Database queries of the search feature."""

"""Database queries of the deficiencies feature."""

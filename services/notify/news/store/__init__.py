"""Database queries for news articles and subscribers."""

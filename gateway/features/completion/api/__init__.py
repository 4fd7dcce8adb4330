"""General API routes of the `completion` feature."""

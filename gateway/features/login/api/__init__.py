"""General API routes of the `login` feature."""

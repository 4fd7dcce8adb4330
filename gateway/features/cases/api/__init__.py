"""General API routes of the `cases` feature."""

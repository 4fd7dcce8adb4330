"""General API routes of the `news` feature."""

"""General API routes of the `firms` feature."""

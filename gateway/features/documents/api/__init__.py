"""General API routes of the `documents` feature."""

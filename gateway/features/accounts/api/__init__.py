"""General API routes of the `accounts` feature."""

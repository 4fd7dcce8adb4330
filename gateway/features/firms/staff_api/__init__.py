"""Staff API routes of the `firms` feature."""

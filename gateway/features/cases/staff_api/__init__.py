"""Staff API routes of the `cases` feature."""

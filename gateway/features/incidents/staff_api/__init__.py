"""Staff API routes of the `incidents` feature."""

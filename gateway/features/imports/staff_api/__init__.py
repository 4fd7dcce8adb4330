"""Staff API routes of the `imports` feature."""

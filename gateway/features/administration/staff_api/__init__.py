"""Staff API routes of the `administration` feature."""

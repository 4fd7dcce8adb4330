"""Staff API routes of the `accounts` feature."""

"""General API routes of the `orders` feature."""

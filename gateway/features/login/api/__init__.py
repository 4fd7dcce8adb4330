"""Login: API routes for firms."""

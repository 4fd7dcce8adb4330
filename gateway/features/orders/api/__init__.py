"""Orders: API routes for firms."""

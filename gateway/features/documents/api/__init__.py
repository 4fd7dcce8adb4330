"""Documents: API routes for firms."""

"""News: API routes for firms."""

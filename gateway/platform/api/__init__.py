"""Platform: API routes for firms."""

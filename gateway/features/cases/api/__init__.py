"""Cases: API routes for firms."""

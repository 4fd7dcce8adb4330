"""Administration: API routes for staff."""

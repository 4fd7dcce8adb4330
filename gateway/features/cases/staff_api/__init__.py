"""Cases: API routes for staff."""

"""Legacy import."""

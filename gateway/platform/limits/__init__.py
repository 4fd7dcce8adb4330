"""Per-caller limits on request rate and request body size."""

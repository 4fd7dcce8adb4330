"""Pure delivery rules: outcomes, error classification, rate limits and quiet hours."""

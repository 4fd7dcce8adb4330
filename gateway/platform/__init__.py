"""Infrastructure shared by all features: RPC, sessions, rate limits, errors and API helpers."""

"""Database queries shared by identity's features, with rate limiting and password hashing."""

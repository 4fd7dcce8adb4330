"""Database queries for login, and the OpenID Connect client."""

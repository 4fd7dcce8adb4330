"""Database queries for firms, and the Enhetsregisteret client."""

"""The checks, one module per kind of server or provider."""

"""The authorisation matrix: every route, requested by every kind of caller."""

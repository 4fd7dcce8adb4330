"""The history of one property, read from its cases. Owns no table; imports `search`."""

"""PUBLIC: the identity service's requests, events, response types and errors."""

"""Public contract of the documents service: operations, events and errors."""

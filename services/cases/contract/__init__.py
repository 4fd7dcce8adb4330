"""Public interface of the cases service: its requests, events, types and errors."""

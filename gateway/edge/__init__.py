"""ASGI middleware and error handling for every request: tracing, hosts, body limits, headers."""

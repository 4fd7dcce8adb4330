"""Infrastructure shared by all services. It imports no service and has no domain logic."""

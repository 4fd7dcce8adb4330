"""End-to-end user journeys through the running system, over HTTP."""

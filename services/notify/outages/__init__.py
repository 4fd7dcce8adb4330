"""Outages and advisories: the facts that orders, incidents and notices record, and their phase."""

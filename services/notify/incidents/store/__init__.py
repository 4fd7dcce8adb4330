"""Database queries for incidents, their logs and handover notes."""

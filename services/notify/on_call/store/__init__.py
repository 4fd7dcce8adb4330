"""Database queries for rosters, fallback phones and escalation plans."""

"""Request handlers for rosters, swaps, fallback phones and escalation plans."""

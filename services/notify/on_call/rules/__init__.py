"""Pure rules for rosters and escalation."""

"""Journeys over the HTTP API that check only rules, against the portal in one process."""

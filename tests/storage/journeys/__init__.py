"""Journeys over the API and the pages that check only rules, against the portal in one process."""

"""The tabs of the staff queue."""

from __future__ import annotations

from typing import Any

from gateway.features.cases.case_export import FALLBACK
from gateway.features.cases.listing import ALL_CASES_TAB, Listing, ListingQuery, View
from services.chassis.messages import Actor

MY_TURN, ACTIVE = "min-tur", "aktive"
TABS = (
    View(MY_TURN, {"my_turn": True, "sort": "due"}, "my_turn"),
    View("mine", {"assignee": "me", "waiting_on": "somebody", "sort": "due"}, "mine"),
    View(ACTIVE, {"waiting_on": "utility", "sort": "due"}, "waiting_on_utility"),
    View("hos-foretak", {"waiting_on": "firm", "sort": "due"}, "waiting_on_firm"),
    View(ALL_CASES_TAB, {"sort": "-updated"}, "all"),
)
_ROLES = {MY_TURN: ("caseworker", "approver"), "mine": ("caseworker",)}
"""The roles for which a tab can have cases, if not all."""
_SHORTCUTS: dict[str, dict[str, Any]] = {
    "ufordelte": {"assignee": "none"},
    "fordeling": {"zone": FALLBACK},
    "godkjenning": {"status": ["awaiting_approval"]},
}
"""Values of `vis` that stand for a filter on the cases that wait for the utility."""


def queue_listing(actor: Actor, query: ListingQuery) -> Listing:
    """Select the requested tab, or else the actor's first."""
    if filters := _SHORTCUTS.get(query.vis):
        query = query.model_copy(update={**filters, **query.chosen, "vis": ACTIVE})
    tabs = [tab for tab in TABS if tab.slug not in _ROLES or actor.has(*_ROLES[tab.slug])]
    return Listing.of(query, tabs)

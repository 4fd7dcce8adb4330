"""The tabs of the staff queue, and the tab on which each role starts."""

from __future__ import annotations

from gateway.features.cases.case_export import FALLBACK
from gateway.features.cases.listing import ALL_CASES_TAB, Listing, ListingQuery, View
from services.chassis.messages import Actor

MY_TURN, ACTIVE, APPROVAL = "min-tur", "aktive", "godkjenning"
TABS = (
    View(MY_TURN, {"my_turn": True, "sort": "due"}, "my_turn"),
    View(ACTIVE, {"waiting_on": "utility", "sort": "due"}, "waiting_on_utility"),
    View("mine", {"assignee": "me", "waiting_on": "somebody", "sort": "due"}, "mine"),
    View("ufordelte", {"assignee": "none", "waiting_on": "utility", "sort": "due"}, "unassigned"),
    View("fordeling", {"zone": FALLBACK, "waiting_on": "utility", "sort": "due"}, "without_zone"),
    View(APPROVAL, {"status": ["awaiting_approval"], "sort": "due"}, "awaiting_approval"),
    View("hos-foretak", {"waiting_on": "firm", "sort": "due"}, "waiting_on_firm"),
    View(ALL_CASES_TAB, {"sort": "-updated"}, "all"),
)


def queue_listing(actor: Actor, query: ListingQuery) -> Listing:
    """Select the requested tab, or else the one with the cases that wait for the actor's role."""
    tabs = [tab for tab in TABS if actor.has("caseworker") or tab.slug != MY_TURN]
    if not query.vis and actor.has("approver"):
        query = query.model_copy(update={"vis": APPROVAL})
    return Listing.of(query, tabs)

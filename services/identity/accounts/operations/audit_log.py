"""RPC operation for reading the audit log."""

from __future__ import annotations

from services.chassis.db import trail
from services.chassis.db.work import Work
from services.chassis.messages.trail import TrailPage
from services.identity.contract.operations.trail import ListTrail
from services.identity.people.store.audit_log import chain_names


def list_trail(request: ListTrail, work: Work) -> TrailPage:
    found = TrailPage(items=[], chains=[], next=None)
    if request.service in (None, "identity"):
        found = trail.page(work.session, work.actor.utility, request, chain_names)
    if not request.cursor:
        fields = request.model_dump(mode="json", exclude={"cursor", "limit", "export"})
        filters = {name: value for name, value in fields.items() if value}
        chain = f"person:{work.actor.user_id}"
        if request.export:
            work.record("trail_exported", chain=chain, facts=filters)
        else:
            work.record("trail_read", chain=chain, facts=filters)
    return found

"""RPC operations that read the audit log, and record exports in it."""

from __future__ import annotations

from services.chassis.db import trail
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.messages.trail import TrailPage
from services.identity.contract.operations.trail import FollowAuditLog, ListTrail, RecordExport
from services.identity.people.store.audit_log import chain_names


def list_trail(request: ListTrail, work: Work) -> TrailPage:
    found = TrailPage(items=[], chains=[], next=None)
    if request.service in (None, "identity"):
        found = trail.page(work.session, work.actor.utility, request, chain_names)
    if not request.cursor:
        fields = request.model_dump(
            mode="json", exclude={"cursor", "limit", "export", "with_reads"}
        )
        filters = {name: value for name, value in fields.items() if value}
        chain = f"person:{work.actor.user_id}"
        if request.export:
            work.record("trail_exported", chain=chain, facts=filters)
        else:
            work.record("trail_read", chain=chain, facts=filters)
    return found


def follow_audit_log(request: FollowAuditLog, work: Work) -> TrailPage:
    return trail.follow(work.session, work.actor.utility, request, work.now)


def record_export(request: RecordExport, work: Work) -> Nothing:
    work.record("list_exported", chain=f"person:{work.actor.user_id}", facts={"file": request.file})
    return Nothing()

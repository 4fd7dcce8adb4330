"""The feed of audit log entries, for a security monitoring system."""

from __future__ import annotations

import asyncio
from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Annotated

from fastapi import Query

from gateway.features.accounts.audit_logs import WholeEntry
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations import privacy as cases
from services.chassis.messages import FieldError, InvalidRequest, Message
from services.chassis.messages.trail import FollowAuditLogRequest
from services.documents.contract.operations import audit_log as documents
from services.identity.contract.operations import trail as identity
from services.identity.contract.operations.trail import TrailOf
from services.notify.contract.operations import housekeeping as notify

router = resource("operator: audit", *SESSION)
_REQUESTS: dict[TrailOf, type[FollowAuditLogRequest]] = {
    "identity": identity.FollowAuditLog,
    "cases": cases.FollowAuditLog,
    "documents": documents.FollowAuditLog,
    "notify": notify.FollowAuditLog,
}


class AuditFeed(Message):
    """New audit log entries: who did what to which object. `facts` is always empty."""

    items: list[WholeEntry]
    cursor: str
    """Store it after the entries, and send it with the next request."""


@router.get("/operator/audit/feed", summary="Follow the audit log, oldest first")
async def follow_audit_log(
    caller: Annotated[Caller, access_to(identity.FollowAuditLog)],
    cursor: Annotated[str, Query(max_length=600)] = "",
    limit: Annotated[int, Query(ge=1, le=500, description="Entries from each service")] = 100,
) -> AuditFeed:
    try:
        places = urlsafe_b64decode(cursor).decode().split(",") if cursor else [""] * len(_REQUESTS)
        pairs = zip(_REQUESTS.values(), places, strict=True)
        requests = [request(after=place, limit=limit) for request, place in pairs]
    except ValueError:
        raise InvalidRequest(errors=[FieldError(field="cursor", code="cursor_invalid")]) from None
    pages = await asyncio.gather(*map(caller.call, requests))
    items = [
        WholeEntry(service=service, **dict(entry))
        for service, page in zip(_REQUESTS, pages, strict=True)
        for entry in page.items
    ]
    following = urlsafe_b64encode(",".join(page.next or "" for page in pages).encode()).decode()
    return AuditFeed(items=sorted(items, key=lambda each: each.at), cursor=following)

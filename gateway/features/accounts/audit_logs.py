"""Merges the audit logs of the four services, in full or limited to the caller's own actions."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Mapping
from operator import attrgetter

from gateway.platform.rpc import CallFailed, RemoteRefusal
from gateway.platform.session import Caller
from services.cases.contract.operations import privacy as cases
from services.chassis.messages import Message, Request
from services.chassis.messages.trail import (
    Chain,
    ListActivityRequest,
    ListTrailRequest,
    TrailEntry,
    TrailPage,
)
from services.documents.contract import operations as documents
from services.identity.contract.operations.trail import ListTrail, TrailOf
from services.notify.contract.operations import housekeeping as notify

UNAVAILABLE_KINDS = ("unavailable", "late")
_AUDIT_LOG_REQUESTS: dict[TrailOf, type[ListTrailRequest]] = {
    "cases": cases.ListTrail,
    "documents": documents.ListTrail,
    "notify": notify.ListTrail,
}
_ACTIVITY: dict[TrailOf, type[ListActivityRequest]] = {
    "cases": cases.ListActivity,
    "documents": documents.ListActivity,
    "notify": notify.ListActivity,
}


class WholeEntry(TrailEntry):
    """An audit log entry and the service that recorded it."""

    service: TrailOf


class WholeChain(Chain):
    """A hash chain of audit log entries and the service that stores it."""

    service: TrailOf


class WholeTrail(Message):
    """A page of the merged audit log, newest first. `missing` lists unavailable services."""

    items: list[WholeEntry]
    chains: list[WholeChain]
    missing: list[TrailOf]
    next: str | None


async def search_audit_logs(caller: Caller, request: ListTrail) -> WholeTrail:
    """Return a page of the merged audit log of all services.

    The identity service is called first and must succeed, because it records who searched for what.
    For an export, every service must succeed.
    """
    pages: dict[TrailOf, TrailPage | None] = {"identity": await caller.call(request)}
    filters = request.model_dump(exclude={"service"})
    others = [each for each in _AUDIT_LOG_REQUESTS if request.service in (None, each)]
    requests = [_AUDIT_LOG_REQUESTS[each](**filters) for each in others]
    answers: list[Awaitable[TrailPage | None]] = [
        caller.call(each) if request.export else _page_or_none(caller, each) for each in requests
    ]
    pages |= zip(others, await asyncio.gather(*answers), strict=True)
    return merge(pages, request.limit)


async def own_activity(caller: Caller, cursor: str, limit: int = 25) -> WholeTrail:
    """Return a page of the caller's own actions.

    Account events such as logins are not included; see `ListSecurityEvents`.
    """
    requests = (request(cursor=cursor, limit=limit) for request in _ACTIVITY.values())
    answers = await asyncio.gather(*(_page_or_none(caller, request) for request in requests))
    return merge(dict(zip(_ACTIVITY, answers, strict=True)), limit)


def merge(pages: Mapping[TrailOf, TrailPage | None], limit: int) -> WholeTrail:
    """Merge the services' audit log pages into one. None marks an unavailable service.

    The cursor is a timestamp and an id, so it identifies the same position in every log.
    """
    answered = {service: page for service, page in pages.items() if page is not None}
    every = [
        WholeEntry(service=service, **dict(entry))
        for service, page in answered.items()
        for entry in page.items
    ]
    every.sort(key=attrgetter("at", "entry_id"), reverse=True)
    shown = every[:limit]
    standing = {(entry.service, entry.chain) for entry in shown}
    chains = [
        WholeChain(service=service, **dict(chain))
        for service, page in answered.items()
        for chain in page.chains
        if (service, chain.chain) in standing
    ]
    more = len(every) > len(shown) or any(page.next for page in answered.values())
    return WholeTrail(
        items=shown,
        chains=chains,
        missing=[service for service, page in pages.items() if page is None],
        next=shown[-1].place if more else None,
    )


async def _page_or_none(caller: Caller, request: Request[TrailPage]) -> TrailPage | None:
    """Return a service's audit log page, or None if the service is unavailable.

    Raises RemoteRefusal if the service rejects the request.
    """
    try:
        return await caller.call(request)
    except RemoteRefusal as refusal:
        if refusal.kind not in UNAVAILABLE_KINDS:
            raise
    except CallFailed:
        pass
    return None

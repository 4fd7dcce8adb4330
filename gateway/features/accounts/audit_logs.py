"""The services' audit trails as one: all of it, or what somebody has done themselves."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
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

AWAY = ("unavailable", "late")
_TRAILS: dict[TrailOf, type[ListTrailRequest]] = {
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
    """An entry, and whose trail it stands in."""

    service: TrailOf


class WholeChain(Chain):
    """A chain, and whose it is."""

    service: TrailOf


class WholeTrail(Message):
    """Newest first, whoever wrote it; `missing` are the services that did not answer."""

    items: list[WholeEntry]
    chains: list[WholeChain]
    missing: list[TrailOf]
    next: str | None


async def whole_trail(caller: Caller, request: ListTrail) -> WholeTrail:
    """Identity first: it notes who looks for what, and without it nobody looks."""
    pages: dict[TrailOf, TrailPage | None] = {"identity": await caller.call(request)}
    filters = request.model_dump(exclude={"service"})
    others = [each for each in _TRAILS if request.service in (None, each)]
    answers = [_unless_away(caller, _TRAILS[each](**filters)) for each in others]
    pages |= zip(others, await asyncio.gather(*answers), strict=True)
    return merge(pages, request.limit)


async def own_activity(caller: Caller, cursor: str, limit: int = 25) -> WholeTrail:
    """What happened with the account itself is told by `ListSecurityEvents`."""
    requests = (request(cursor=cursor, limit=limit) for request in _ACTIVITY.values())
    answers = await asyncio.gather(*(_unless_away(caller, request) for request in requests))
    return merge(dict(zip(_ACTIVITY, answers, strict=True)), limit)


def merge(pages: Mapping[TrailOf, TrailPage | None], limit: int) -> WholeTrail:
    """One page of several; None stands for a service that is away.

    The cursor is an instant and an id, so that it stands at the same place in every trail.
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


async def _unless_away(caller: Caller, request: Request[TrailPage]) -> TrailPage | None:
    """None when the service is away. Raises RemoteRefusal for what it does not accept."""
    try:
        return await caller.call(request)
    except RemoteRefusal as refusal:
        if refusal.kind not in AWAY:
            raise
    except CallFailed:
        pass
    return None

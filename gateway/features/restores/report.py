"""Combines the four services' findings into the report of each restore."""

from __future__ import annotations

import asyncio
from typing import get_args

from pydantic import BaseModel

from gateway.platform.session import Caller
from services.cases.contract.operations import restores as cases
from services.chassis.messages.restores import Finding, FindingKind, ListFindingsRequest
from services.documents.contract.operations import restores as documents
from services.identity.contract.operations import restores as identity
from services.identity.contract.types.restores import RestoreView
from services.notify.contract.operations import restores as notify


class RestoreReport(RestoreView):
    """A restore, with the findings that the caller's roles may read. They expire after 30 days."""

    findings: list[Finding]


class RestoreReports(BaseModel):
    """A utility's restores, newest first."""

    items: list[RestoreReport]


async def load_reports(caller: Caller) -> RestoreReports:
    """Raises CallFailed if any service is unavailable, since a part would read as the whole."""
    restores = await caller.call(identity.ListRestores())
    services = (identity, cases, documents, notify) if restores.items else ()
    parts = await asyncio.gather(*(_findings(caller, each.ListFindings) for each in services))
    kinds = get_args(FindingKind)
    found = sorted((x for part in parts for x in part), key=lambda x: (kinds.index(x.kind), x.at))
    return RestoreReports(
        items=[
            RestoreReport(
                **dict(each), findings=[x for x in found if x.restore_id == each.restore_id]
            )
            for each in restores.items
        ]
    )


async def _findings(caller: Caller, request: type[ListFindingsRequest]) -> list[Finding]:
    page = await caller.call(request())
    found = list(page.items)
    while page.next:
        page = await caller.call(request(cursor=page.next))
        found += page.items
    return found

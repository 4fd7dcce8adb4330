"""The operations page ("Drift"): message deliveries, failed events and stored file health."""

from __future__ import annotations

import asyncio
from typing import Annotated, Literal

from fastapi import Query, Request, Response

from gateway.features.administration.housekeeping import HOUSEKEEPING
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, access_to
from gateway.ui import delivery_labels
from gateway.ui.audit_labels import tag_label
from gateway.ui.forms import on_refusal, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.messages.housekeeping import ParkedEvent
from services.documents.contract.folders import is_case
from services.documents.contract.operations import GetStoredFiles
from services.notify.contract.operations.deliveries import ListDeliveries, ResendDelivery

router = operator_pages()
Administrator = Annotated[Caller, access_to(ListDeliveries)]


@router.get("/drift")
async def show_running(
    request: Request,
    caller: Administrator,
    cursor: Annotated[str, Query(max_length=300)] = "",
    vis: Literal["alle", "feilet"] = "alle",
) -> Response:
    """Show the operations page, naming any unavailable service and showing the rest.

    `vis` selects all messages or only failed ones.
    """
    deliveries, files, *answers = await asyncio.gather(
        or_none(caller.call(ListDeliveries(cursor=cursor, failed=vis == "feilet"))),
        or_none(caller.call(GetStoredFiles())),
        *(or_none(caller.call(module.ListParked())) for module in HOUSEKEEPING.values()),
    )
    parked: list[tuple[str, ParkedEvent]] = []
    away = []
    for service, answer in zip(HOUSEKEEPING, answers, strict=True):
        if answer is None:
            away.append(service)
        else:
            parked += [(service, event) for event in answer.items]
    return await page(
        request,
        caller,
        "operator/running.html",
        deliveries=deliveries.items if deliveries else None,
        next=deliveries.next if deliveries else None,
        faults=deliveries.faults if deliveries else [],
        vis=vis,
        parked=parked,
        away=away,
        files=files,
        is_case=is_case,
        words=delivery_labels,
        did=tag_label,
    )


@router.post("/drift/meldinger/{delivery_id}/pa-nytt")
@on_refusal(show_running)
async def resend(request: Request, caller: Administrator, delivery_id: str) -> Response:
    """Resend a failed message to the recipient's current address."""
    await submit(request, caller, ResendDelivery, delivery_id=delivery_id)
    return redirect("/drift?vis=feilet#meldinger")


@router.post("/drift/{service}/{event_id}/pa-nytt")
async def replay(request: Request, caller: Administrator, service: str, event_id: str) -> Response:
    """Retry an event that was parked because every attempt to handle it had failed."""
    if service not in HOUSEKEEPING:
        raise PageNotFound
    await submit(request, caller, HOUSEKEEPING[service].ReplayParked, event_id=event_id)
    return redirect("/drift")

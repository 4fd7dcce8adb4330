"""Staff API routes for operations: message deliveries, parked events and stored file health."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Response

from gateway.features.administration.housekeeping import HOUSEKEEPING
from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import CallFailed
from gateway.platform.session import Caller, operator
from services.chassis.messages import Message
from services.chassis.messages.housekeeping import ParkedEvent
from services.documents.contract.operations import GetStoredFiles
from services.notify.contract.operations.deliveries import (
    ListDeliveries,
    ListFailedDeliveries,
    ListMessages,
    PreviewMessage,
    ResendDelivery,
)

router = resource("operator: running", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]


class Parked(ParkedEvent):
    """An event whose handling failed on every attempt. `id` combines the service and event id."""

    id: str
    service: str


class AllParked(Message):
    """The parked events of all services. `silent` lists the services that did not respond."""

    items: list[Parked]
    silent: list[str]


router.forward("GET", "/operator/deliveries", ListDeliveries)
router.forward("GET", "/cases/{case_id}/failed-deliveries", ListFailedDeliveries)
router.forward("POST", "/operator/deliveries/{delivery_id}/resend", ResendDelivery, 204)
router.forward("GET", "/operator/messages", ListMessages, name="list_message_keys")
router.forward("GET", "/operator/messages/{key}", PreviewMessage)
router.forward("GET", "/operator/stored-files", GetStoredFiles)


@router.get("/operator/parked", summary="List parked events")
async def list_parked(caller: Administrator) -> AllParked:
    answers = await asyncio.gather(
        *(caller.call(module.ListParked()) for module in HOUSEKEEPING.values()),
        return_exceptions=True,
    )
    items: list[Parked] = []
    silent: list[str] = []
    for service, answer in zip(HOUSEKEEPING, answers, strict=True):
        if isinstance(answer, CallFailed):
            silent.append(service)
        elif isinstance(answer, BaseException):
            raise answer
        else:
            items += [
                Parked(**dict(event), id=f"{service}.{event.event_id}", service=service)
                for event in answer.items
            ]
    return AllParked(items=items, silent=silent)


@router.post("/operator/parked/{id}/replay", status_code=202, summary="Replay a parked event")
async def replay_parked(caller: Administrator, id: PathId) -> Response:
    service, _, event_id = id.partition(".")
    module = HOUSEKEEPING.get(service)
    if module is None or not event_id:
        raise PageNotFound
    await caller.call(module.ReplayParked(event_id=event_id))
    return Response(status_code=202)

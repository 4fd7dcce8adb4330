"""Staff API routes for operations: message deliveries, parked events and stored file health."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import Query, Response

from gateway.features.administration.housekeeping import HOUSEKEEPING
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import CallFailed
from gateway.platform.session import Caller, access_to, operator
from services.chassis.messages import Message
from services.chassis.messages.housekeeping import ParkedEvent
from services.documents.contract.operations import GetStoredFiles
from services.documents.contract.stored_files import StoredFiles
from services.notify.contract.operations.deliveries import (
    ListDeliveries,
    ListFailedDeliveries,
    ListMessages,
    PreviewMessage,
    ResendDelivery,
)
from services.notify.contract.types.deliveries import Deliveries, MessageKeys, MessagePreview

router = resource("operator: running", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]
Staff = Annotated[Caller, operator()]


class Parked(ParkedEvent):
    """An event whose handling failed on every attempt. `id` combines the service and event id."""

    id: str
    service: str


class AllParked(Message):
    """The parked events of all services. `silent` lists the services that did not respond."""

    items: list[Parked]
    silent: list[str]


@router.get("/operator/deliveries", summary="List sent and pending messages, newest first")
async def list_deliveries(
    caller: Annotated[Caller, access_to(ListDeliveries)],
    request: Annotated[ListDeliveries, Query()],
) -> Deliveries:
    return await caller.call(request)


@router.get("/cases/{case_id}/failed-deliveries", summary="List a case's failed message deliveries")
async def list_failed_deliveries(caller: Staff, case_id: PathId) -> Deliveries:
    return await caller.call(ListFailedDeliveries(case_id=case_id))


@router.post(
    "/operator/deliveries/{delivery_id}/resend", status_code=204, summary="Resend a failed message"
)
async def resend_delivery(
    caller: Staff, request: Annotated[ResendDelivery, from_body(ResendDelivery, "delivery_id")]
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.get("/operator/messages", summary="List the message templates")
async def list_message_keys(caller: Staff, wanted: Annotated[ListMessages, Query()]) -> MessageKeys:
    return await caller.call(wanted)


@router.get("/operator/messages/{key}", summary="Preview a message template with sample data")
async def preview_message(caller: Staff, key: PathId) -> MessagePreview:
    return await caller.call(PreviewMessage(key=key))


@router.get(
    "/operator/stored-files",
    summary="Report stored files that are missing, damaged or not yet moved",
)
async def get_stored_files(caller: Annotated[Caller, access_to(GetStoredFiles)]) -> StoredFiles:
    return await caller.call(GetStoredFiles())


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

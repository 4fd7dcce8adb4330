"""Staff API routes for editing contact points and zone contact details."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.zones import SetZoneContact
from services.cases.contract.types.zones import ZoneSetup
from services.notify.contract.operations.contacts import ListContacts, RemoveContact, SetContact
from services.notify.contract.types.contacts import ContactPoint, ContactPoints, ContactPurpose

router = resource("operator: contact points", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/contacts", summary="List contact points with their update times")
async def list_own_contacts(caller: Staff) -> ContactPoints:
    return await caller.call(ListContacts(utility=caller.utility))


@router.put("/operator/contacts/{purpose}", summary="Set a contact point")
async def set_contact(
    caller: Annotated[Caller, access_to(SetContact)],
    request: Annotated[SetContact, from_body(SetContact, "purpose")],
) -> ContactPoint:
    return await caller.call(request)


@router.delete("/operator/contacts/{purpose}", status_code=204, summary="Remove a contact point")
async def remove_contact(
    caller: Annotated[Caller, access_to(RemoveContact)], purpose: ContactPurpose
) -> Response:
    await caller.call(RemoveContact(purpose=purpose))
    return Response(status_code=204)


@router.put("/operator/zones/{code}/contact", summary="Set a zone's contact details")
async def set_zone_contact(
    caller: Annotated[Caller, access_to(SetZoneContact)],
    request: Annotated[SetZoneContact, from_body(SetZoneContact, "code")],
) -> ZoneSetup:
    return await caller.call(request)

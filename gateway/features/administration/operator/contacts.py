"""Operator portal pages for editing the utility's contact points and zone contact details."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.zones import ListZones, SetZoneContact
from services.chassis.messages import RoleMissing
from services.notify.contract.operations.contacts import ListContacts, RemoveContact, SetContact
from services.notify.contract.types.contacts import ContactPurpose

router = operator_pages()
Staff = Annotated[Caller, operator()]
Editor = Annotated[Caller, access_to(RemoveContact)]
EditorOrDuty = Annotated[Caller, access_to(SetContact)]
EditorOrZone = Annotated[Caller, access_to(SetZoneContact)]


@router.get("/kontaktpunkter")
async def show_contacts(request: Request, caller: Staff) -> Response:
    """List the contact points for every purpose, including unset ones, and every zone."""
    found = await caller.call(ListContacts(utility=caller.utility))
    zones = await caller.call(ListZones())
    points = {point.purpose: point for point in found.items}
    return await page(request, caller, "operator/contacts.html", points=points, zones=zones.items)


@router.get("/kontaktpunkter/soner/{code}")
async def show_zone(request: Request, caller: EditorOrZone, code: str) -> Response:
    zones = {zone.code: zone for zone in (await caller.call(ListZones())).items}
    if code not in zones:
        raise PageNotFound
    return await page(request, caller, "operator/zone_contact.html", zone=zones[code])


@router.post("/kontaktpunkter/soner/{code}")
@on_refusal(show_zone)
async def set_zone(request: Request, caller: EditorOrZone, code: str) -> Response:
    """Save a zone's phone number and email address."""
    texts = (await read_form(request)).texts("phone", "email")
    await submit(request, caller, SetZoneContact, code=code, **texts)
    return redirect("/kontaktpunkter")


@router.get("/kontaktpunkter/{purpose}")
async def show_contact(request: Request, caller: EditorOrDuty, purpose: ContactPurpose) -> Response:
    """Show a contact point's form. Duty officers edit the emergency one, editors the rest."""
    editor = "duty_officer" if purpose == "emergency" else "editor"
    if not caller.actor.has("administrator", editor):
        raise RoleMissing(needs=["administrator", editor])
    found = await caller.call(ListContacts(utility=caller.utility))
    point = next((point for point in found.items if point.purpose == purpose), None)
    return await page(request, caller, "operator/contact.html", purpose=purpose, point=point)


@router.post("/kontaktpunkter/{purpose}")
@on_refusal(show_contact)
async def set_contact(request: Request, caller: EditorOrDuty, purpose: ContactPurpose) -> Response:
    """Save a contact point."""
    texts = (await read_form(request)).texts("name", "phone", "email", "hours")
    await submit(request, caller, SetContact, purpose=purpose, **texts)
    return redirect("/kontaktpunkter")


@router.post("/kontaktpunkter/{purpose}/fjern")
@on_refusal(show_contacts)
async def remove_contact(request: Request, caller: Editor, purpose: ContactPurpose) -> Response:
    await submit(request, caller, RemoveContact, purpose=purpose)
    return redirect("/kontaktpunkter")

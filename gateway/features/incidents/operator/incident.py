"""The incident page, to which the SMS to the on-call officer links."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any, get_args

from fastapi import Query, Request, Response

from gateway.features.incidents.nearby import locate, surroundings
from gateway.features.incidents.photos import incident_on_duty, upload_photo
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller, access_to
from gateway.ui.firm_choice import find_firms, named_firm
from gateway.ui.forms import on_refusal, read_form, submit, with_idempotency_key
from gateway.ui.page import fragment, page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.messages import Command
from services.notify.contract.operations.closing import ReopenIncident, ResolveIncident
from services.notify.contract.operations.handling import (
    DescribeIncident,
    RecordStep,
    RemovePhoto,
    WriteIncidentLog,
)
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.joining import JoinIncidents, PartIncident
from services.notify.contract.operations.public_notices import DraftIncidentNotice
from services.notify.contract.operations.taking import (
    AcknowledgeIncident,
    AskColleague,
    RingNext,
    TakeOverIncident,
)
from services.notify.contract.types.incidents import IncidentCause, IncidentRow

router = operator_pages()
Reader = Annotated[Caller, access_to(GetIncident)]
Duty = Annotated[Caller, access_to(DescribeIncident)]
PARTS = {
    "naa": "operator/parts/incident_now.html",
    "logg": "operator/parts/incident_log.html",
    "skjema": "operator/parts/incident_forms.html",
}
"""The templates of the fragments that an open incident page reloads after a change."""


@router.get("/hendelser/{reference}")
async def show_incident(
    request: Request,
    caller: Reader,
    reference: str,
    part: Annotated[str, Query(alias="del", max_length=10)] = "",
) -> Response:
    """Show an incident's severity, owner, available actions and log.

    A merged incident shows the one that it was merged into, also on a page that is already open.
    """
    incident = await caller.call(GetIncident(reference=reference))
    if incident.part_of:
        incident = await caller.call(GetIncident(reference=incident.part_of))
    values: dict[str, Any] = {"incident": incident, "on_duty": caller.actor.has("duty_officer")}
    if part in ("", "naa"):
        is_open = incident.state != "resolved"  # today's work says nothing about an old incident
        values["nearby"] = await surroundings(request, caller, incident) if is_open else None
    if part in ("", "skjema"):
        values |= await _choices(request, caller, incident.reference)
    if part in PARTS:
        return fragment(request, caller, PARTS[part], **values)
    return await page(request, caller, "operator/incident.html", **values)


async def _choices(request: Request, caller: Caller, reference: str) -> dict[str, Any]:
    """Return the options of the incident forms: other open incidents, firms and causes."""
    listed, firms = await asyncio.gather(
        caller.call(ListIncidents(open_only=True)),
        find_firms(caller, (await read_form(request)).text("orgnr")),
    )
    others = [each for each in listed.items if each.reference != reference]
    return {"others": others, "firms": firms, "causes": get_args(IncidentCause)}


MOVES: dict[str, tuple[type[Command[IncidentRow]], tuple[str, ...]]] = {
    "kvitter": (AcknowledgeIncident, ()),
    "ring-neste": (RingNext, ()),
    "ta-over": (TakeOverIncident, ()),
    "kollega": (AskColleague, ("person_id",)),
    "sla-sammen": (JoinIncidents, ("into",)),
    "skill": (PartIncident, ()),
    "steg": (RecordStep, ("step", "waited")),
    "logg": (WriteIncidentLog, ("text", "waited")),
    "fjern-bilde": (RemovePhoto, ("document_id",)),
    "apne": (ReopenIncident, ()),
}
"""Maps each action's URL segment to its request type and form fields."""


@router.post("/hendelser/{reference}/opplysninger")
@on_refusal(show_incident)
async def describe(request: Request, caller: Duty, reference: str) -> Response:
    """Update an incident's severity, streets, crew, firm and case number."""
    form = await read_form(request)
    await submit(
        request,
        caller,
        DescribeIncident,
        reference=reference,
        orgnr=await named_firm(caller, form),
        **form.texts("severity", "streets", "crew", "case_number"),
    )
    return redirect(f"/hendelser/{reference}")


@router.post("/hendelser/{reference}/lukk")
@on_refusal(show_incident)
async def resolve(request: Request, caller: Duty, reference: str) -> Response:
    """Close an incident with its cause and a note. The list then offers to undo this."""
    fields = (await read_form(request)).texts("cause", "note", "water")
    water = {"water": fields.pop("water") or None}
    await submit(request, caller, ResolveIncident, reference=reference, **fields, **water)
    return redirect(f"/hendelser?lukket={reference}")


@router.post("/hendelser/{reference}/bilder")
@on_refusal(show_incident)
async def add_photo(request: Request, caller: Duty, reference: str) -> Response:
    """Add a duty officer's photo to the incident, for browsers without JavaScript."""
    incident = await incident_on_duty(caller, reference)
    caller = with_idempotency_key(caller, await read_form(request))
    await upload_photo(request, caller, incident)
    return redirect(f"/hendelser/{reference}")


@router.post("/hendelser/{reference}/samle")
@on_refusal(show_incident)
async def join_nearby(request: Request, caller: Duty, reference: str) -> Response:
    """Merge the ticked reports into the incident."""
    first, *also = (await read_form(request)).all("nearby") or [reference]
    await submit(request, caller, JoinIncidents, reference=first, also=also, into=reference)
    return redirect(f"/hendelser/{reference}")


@router.post("/hendelser/{reference}/varsle")
@on_refusal(show_incident)
async def warn_residents(request: Request, caller: Duty, reference: str) -> Response:
    """Draft the notice that the water is off, and show it for publishing."""
    unlocated = (await caller.call(GetIncident(reference=reference))).unlocated
    found = await asyncio.gather(*(locate(request, caller, each) for each in unlocated.values()))
    positions = {each: at for each, at in zip(unlocated, found, strict=True) if at}
    draft = await submit(
        request, caller, DraftIncidentNotice, reference=reference, positions=positions
    )
    return redirect(f"/driftsmeldinger/{draft.notice_id}")


@router.post("/hendelser/{reference}/{move}")
@on_refusal(show_incident)
async def move_incident(request: Request, caller: Duty, reference: str, move: str) -> Response:
    """Perform one of the incident actions in `MOVES` and return to the incident page."""
    if move not in MOVES:
        raise PageNotFound
    operation, fields = MOVES[move]
    values = (await read_form(request)).texts(*fields)
    if values.get("waited") == "":  # sent without JavaScript
        del values["waited"]
    await submit(request, caller, operation, reference=reference, **values)
    return redirect(f"/hendelser/{reference}")

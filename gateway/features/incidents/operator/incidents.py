"""The duty centre's incident list and shift notes."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import fragment, local_path, page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.water_left_off import places_left_off
from services.notify.contract.operations.closing import ResolveSource
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.public_notices import ListOutages, ListPublicNotices
from services.notify.contract.operations.shift_notes import ListShiftNotes, WriteShiftNote
from services.notify.contract.operations.water_left_off import RecordWaterOn
from services.notify.contract.references import is_reference
from services.notify.contract.types.public_notices import PublicNoticeView

router = operator_pages()
Staff = Annotated[Caller, operator()]
Duty = Annotated[Caller, access_to(WriteShiftNote)]


@router.get("/hendelser")
async def show_incidents(
    request: Request, caller: Staff, vis: str = "apne", lukket: str = ""
) -> Response:
    """List incidents, by default the open ones. `lukket` names one just closed, to offer undo."""
    found = await caller.call(ListIncidents(open_only=vis != "alle"))
    outages = await or_none(caller.call(ListOutages()))
    values: dict[str, Any] = {
        "rows": found.items,
        "outages": outages.items if outages else [],
        "left_off": await places_left_off(caller),
        "vis": "alle" if vis == "alle" else "apne",
        "on_duty": caller.actor.has("duty_officer"),
        "closed_now": lukket if is_reference(lukket) else "",
    }
    if request.headers.get("hx-request"):
        return fragment(request, caller, "operator/parts/incident_list.html", **values)
    values["notes"] = (await caller.call(ListShiftNotes())).items
    values["unreleased"] = await _unreleased(caller)
    return await page(request, caller, "operator/incidents.html", **values)


async def _unreleased(caller: Caller) -> list[PublicNoticeView]:
    """Return the draft drinking water notices that await a second person's approval."""
    request = ListPublicNotices(utility=caller.utility, which="drafts", limit=100)
    drafts = await or_none(caller.call(request))
    found = drafts.items if drafts else []
    return [
        each for each in found if each.desk and each.desk.two_persons and not each.desk.is_overtaken
    ]


@router.post("/vaktnotat")
@on_refusal(show_incidents)
async def write_shift_note(request: Request, caller: Duty) -> Response:
    """Save a handover note for the next shift."""
    text = (await read_form(request)).text("text")
    await submit(request, caller, WriteShiftNote, text=text)
    return redirect("/hendelser")


@router.post("/vannet-er-pa/{reference}")
async def record_water_on(
    request: Request, caller: Annotated[Caller, access_to(RecordWaterOn)], reference: str
) -> Response:
    """Record that water which was left off after an incident is on again."""
    await submit(request, caller, RecordWaterOn, reference=reference)
    return redirect(local_path((await read_form(request)).text("til"), "/start"))


@router.post("/hendelser/{reference}/lukk-alle")
@on_refusal(show_incidents)
async def resolve_source(request: Request, caller: Duty, reference: str) -> Response:
    """Close the selected incidents from the same sender network, to clear a flood of reports."""
    form = await read_form(request)
    only = [x for each in form.all("only") for x in (each, *form.all(f"joined.{each}"))]
    chosen = {"only": only, "note": form.text("note")}
    await submit(request, caller, ResolveSource, reference=reference, **chosen)
    return redirect(f"/hendelser?lukket={reference}")

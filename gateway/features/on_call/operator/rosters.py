"""Operator portal page for the on-call roster (vaktplan), overrides, swaps and backup phones."""

from __future__ import annotations

from datetime import timedelta
from typing import Annotated, Literal

from fastapi import Query, Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.clock import OSLO
from services.chassis.i18n import last_day
from services.chassis.norway import is_public_holiday
from services.notify.contract.operations.on_call import AskTestCall, SetOnCall
from services.notify.contract.operations.roster import (
    ListRosters,
    MakeOverride,
    RemoveOverride,
    RemoveRotation,
    SetRotation,
)
from services.notify.contract.operations.swaps import AnswerSwap, AskSwap
from services.notify.contract.types.on_call import Watch

router = operator_pages()
DutyCentre = Annotated[Caller, access_to(ListRosters)]
PAGE = "/vaktplan"
MAX_PEOPLE = 6
"""Person fields in the rotation form. Larger rotations must be set through the API."""


@router.get(PAGE)
async def show_rosters(
    request: Request,
    caller: DutyCentre,
    uker: Annotated[int, Query(ge=1, le=26)] = 8,
    ringt: bool = False,
) -> Response:
    """Show the rosters `uker` weeks ahead. `ringt` confirms a requested test call."""
    found = await caller.call(ListRosters(weeks=uker))
    own = [
        shift
        for roster in found.items
        for shift in roster.shifts
        if shift.person and shift.person.person_id == caller.actor.user_id
    ]
    return await page(
        request,
        caller,
        "operator/rosters.html",
        rosters=found,
        own=own,
        weeks=uker,
        rung=ringt,
        places=range(MAX_PEOPLE),
        holiday_in=_holiday_in,
        tried=request.url.path.removeprefix(f"{PAGE}/") if request.method == "POST" else "",
    )


@router.post(PAGE + "/turnus")
@on_refusal(show_rosters)
async def set_rotation(request: Request, caller: DutyCentre) -> Response:
    """Save an on-call tier's rotation from a given date."""
    form = await read_form(request)
    fields = form.texts("line", "begins_on", "hand_over")
    days = {"1": 1, "7": 7}.get(form.text("days"))
    await submit(request, caller, SetRotation, **fields, days=days, people=form.all("people"))
    return redirect(PAGE)


@router.post(PAGE + "/turnus/fjern")
@on_refusal(show_rosters)
async def remove_rotation(request: Request, caller: DutyCentre) -> Response:
    """Remove a rotation, so that the previous one continues."""
    fields = (await read_form(request)).texts("line", "begins_on")
    await submit(request, caller, RemoveRotation, **fields)
    return redirect(PAGE)


@router.post(PAGE + "/vikar")
@on_refusal(show_rosters, line="override_line")
async def make_override(request: Request, caller: DutyCentre) -> Response:
    """Assign an on-call tier to a person for a period, overriding the rotation."""
    form = await read_form(request)
    await submit(
        request,
        caller,
        MakeOverride,
        line=form.text("override_line"),
        starts_at=form.instant("starts_at"),
        ends_at=form.instant("ends_at"),
        person_id=form.text("person_id"),
    )
    return redirect(PAGE)


@router.post(PAGE + "/vikar/{override_id}/fjern")
@on_refusal(show_rosters)
async def remove_override(request: Request, caller: DutyCentre, override_id: str) -> Response:
    """Remove an override, so that the rotation applies again."""
    await submit(request, caller, RemoveOverride, override_id=override_id)
    return redirect(PAGE)


@router.post(PAGE + "/bytte")
@on_refusal(show_rosters, person_id="colleague", starts_at="shift")
async def ask_swap(request: Request, caller: DutyCentre) -> Response:
    """Request a shift swap. A shift is `line|start|end`; a colleague is `id` or `id|shift`."""
    form = await read_form(request)
    person, _, in_return = form.text("colleague").partition("|")
    wanted = {f"return_{name}": part for name, part in _shift(in_return).items()}
    await submit(request, caller, AskSwap, **_shift(form.text("shift")), person_id=person, **wanted)
    return redirect(PAGE)


@router.post(PAGE + "/bytte/{swap_id}/{answer}")
@on_refusal(show_rosters)
async def answer_swap(
    request: Request,
    caller: DutyCentre,
    swap_id: str,
    answer: Literal["accept", "decline", "withdraw"],
) -> Response:
    await submit(request, caller, AnswerSwap, swap_id=swap_id, answer=answer)
    return redirect(PAGE)


@router.post(PAGE + "/telefoner")
@on_refusal(show_rosters, on_call="phones")
async def set_phones(request: Request, caller: DutyCentre) -> Response:
    """Save the backup phones, one per line, which are called if the roster does not respond."""
    phones = (await read_form(request)).text("phones").splitlines()
    fields = {"phones": [phone for phone in phones if phone.strip()]}
    await submit(request, caller, SetOnCall, utility=caller.utility, on_call=fields)
    return redirect(PAGE)


@router.post(PAGE + "/prove")
@on_refusal(show_rosters)
async def ask_test_call(request: Request, caller: DutyCentre) -> Response:
    """Place a test emergency call to the user's own phone."""
    await submit(request, caller, AskTestCall)
    return redirect(f"{PAGE}?ringt=true")


def _holiday_in(shift: Watch) -> bool:
    """Return whether any part of a shift falls on a public holiday."""
    if shift.ends_at is None:
        return False
    first, last = shift.starts_at.astimezone(OSLO).date(), last_day(shift.ends_at)
    days = (first + timedelta(days=count) for count in range((last - first).days + 1))
    return any(is_public_holiday(day) for day in days)


def _shift(chosen: str) -> dict[str, str]:
    """Parse a `line|start|end` option into shift fields. An empty option gives an empty dict."""
    names = ("line", "starts_at", "ends_at")
    return dict(zip(names, chosen.split("|"), strict=False)) if chosen else {}

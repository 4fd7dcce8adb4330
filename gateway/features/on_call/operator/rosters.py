"""The roster (vaktplan): who is on call when, who takes over, and who is rung besides."""

from __future__ import annotations

from datetime import timedelta
from typing import Annotated, Literal

from fastapi import Query, Request, Response

from gateway.platform.session import Caller, operator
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
DutyCentre = Annotated[Caller, operator("duty_officer", "administrator")]
PAGE = "/vaktplan"
MOST_PEOPLE = 6
"""Places in the form; more people on a rotation are set by the API."""


@router.get(PAGE)
async def show_rosters(
    request: Request,
    caller: DutyCentre,
    uker: Annotated[int, Query(ge=1, le=26)] = 8,
    ringt: bool = False,
) -> Response:
    """`uker` ahead; `ringt`: one has just asked for a test call."""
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
        places=range(MOST_PEOPLE),
        holiday_in=_holiday_in,
        tried=request.url.path.removeprefix(f"{PAGE}/") if request.method == "POST" else "",
    )


@router.post(PAGE + "/turnus")
@on_refusal(show_rosters)
async def set_rotation(request: Request, caller: DutyCentre) -> Response:
    """Who takes turns from a day on."""
    form = await read_form(request)
    said = form.texts("line", "begins_on", "hand_over")
    days = {"1": 1, "7": 7}.get(form.text("days"))
    await submit(request, caller, SetRotation, **said, days=days, people=form.all("people"))
    return redirect(PAGE)


@router.post(PAGE + "/turnus/fjern")
@on_refusal(show_rosters)
async def remove_rotation(request: Request, caller: DutyCentre) -> Response:
    """The one before it goes on."""
    said = (await read_form(request)).texts("line", "begins_on")
    await submit(request, caller, RemoveRotation, **said)
    return redirect(PAGE)


@router.post(PAGE + "/vikar")
@on_refusal(show_rosters, line="override_line")
async def make_override(request: Request, caller: DutyCentre) -> Response:
    """Somebody takes a line over for a while."""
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
    """Whose turn it is has the line again."""
    await submit(request, caller, RemoveOverride, override_id=override_id)
    return redirect(PAGE)


@router.post(PAGE + "/bytte")
@on_refusal(show_rosters, person_id="colleague", starts_at="shift")
async def ask_swap(request: Request, caller: DutyCentre) -> Response:
    """A shift is `line|start|end`; a colleague is an id, perhaps with a shift to take in return."""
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
    """Yes, no, or taken back."""
    await submit(request, caller, AnswerSwap, swap_id=swap_id, answer=answer)
    return redirect(PAGE)


@router.post(PAGE + "/telefoner")
@on_refusal(show_rosters, on_call="phones")
async def set_phones(request: Request, caller: DutyCentre) -> Response:
    """Rung when nobody on the roster takes it, one a line."""
    phones = (await read_form(request)).text("phones").splitlines()
    said = {"phones": [phone for phone in phones if phone.strip()]}
    await submit(request, caller, SetOnCall, utility=caller.utility, on_call=said)
    return redirect(PAGE)


@router.post(PAGE + "/prove")
@on_refusal(show_rosters)
async def ask_test_call(request: Request, caller: DutyCentre) -> Response:
    """One's own phone rings as in an emergency."""
    await submit(request, caller, AskTestCall)
    return redirect(f"{PAGE}?ringt=true")


def _holiday_in(shift: Watch) -> bool:
    """True when some of it falls on a public holiday."""
    if shift.ends_at is None:
        return False
    first, last = shift.starts_at.astimezone(OSLO).date(), last_day(shift.ends_at)
    days = (first + timedelta(days=count) for count in range((last - first).days + 1))
    return any(is_public_holiday(day) for day in days)


def _shift(chosen: str) -> dict[str, str]:
    """What an option of a list stands for; nothing for an empty one."""
    names = ("line", "starts_at", "ends_at")
    return dict(zip(names, chosen.split("|"), strict=False)) if chosen else {}

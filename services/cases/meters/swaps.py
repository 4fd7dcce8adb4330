"""Recording of a closed case's meter work for billing and the register, in its transaction."""

from __future__ import annotations

from datetime import date
from typing import Any, Literal

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.case import changes
from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import Values
from services.cases.catalogue.warnings import NEW_METER, OLD_METER, removes_old_meter
from services.cases.contract.types.enums import Status
from services.cases.contract.types.feed import ChangeType
from services.cases.contract.types.meters import MeterSwapView
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import APPROVED, BUILDING
from services.cases.meters import register
from services.cases.meters.model import MeterSwap
from services.cases.meters.rules import MeterRow, meter_key, place_of
from services.cases.model import Case
from services.cases.store import identity
from services.chassis.ids import new_id


def follow_status(case: GuardedCase, before: Status) -> None:
    """Record the swap of a case that has just closed, or reverse that of a reopened one."""
    row, session = case.row, case.work.session
    if row.form.keys().isdisjoint((OLD_METER, NEW_METER)):
        return
    of_case = select(MeterSwap).filter_by(case_id=row.id).order_by(MeterSwap.position)
    earlier = session.scalars(of_case).all()
    counting = earlier[-1] if earlier and not earlier[-1].line.reverses else None
    name: ChangeType
    if counting and row.status in {*BEING_HANDLED, *APPROVED, *BUILDING}:
        name, line, replaced = "case.meter_swap_undone", _reverse(session, counting), {}
    elif not counting and row.status == "closed" and (done := _swap_of(case, before)):
        name, line, replaced = "case.meter_swapped", done, _register(session, row.utility, done)
    else:
        return
    session.add(
        MeterSwap(
            case_id=row.id, position=len(earlier), utility=row.utility, line=line, replaced=replaced
        )
    )
    changes.record_for_utility(case.work, row, name)


def _swap_of(case: GuardedCase, before: Status) -> MeterSwapView | None:
    row, shown = case.row, case.type.visible(case.row.form)
    old = shown.get(OLD_METER, "") if removes_old_meter(shown) else ""
    new, places, done_on = (
        shown.get(NEW_METER, ""),
        case.type.properties(shown),
        _done_on(row, before),
    )
    if not (
        (old or new)
        and places
        and done_on
        and identity.uses(case.work.session, row.utility, "meters")
    ):
        return None
    return MeterSwapView(
        swap_id=new_id(),
        reverses=None,
        case_number=row.number or "",
        done_on=done_on,
        property=places[0],
        old_number=str(old),
        old_reading=reading_of(shown, "old"),
        new_number=str(new),
        new_reading=reading_of(shown, "new"),
        size=str(shown.get("meter_size", "")),
    )


def _done_on(row: Case, before: Status) -> date | None:
    """Return the day of the work. An accepted notice that came on paper need not report it."""
    if row.is_registered and row.completed_on is None and "fitted_on" in row.form:
        return date.fromisoformat(row.form["fitted_on"]) if before in APPROVED else None
    return row.completed_on


def reading_of(shown: Values, meter: Literal["old", "new"]) -> float | None:
    """Return a form's reading. A utility's own form may use the name for another type."""
    value = shown.get(f"{meter}_meter_reading")
    return value if isinstance(value, int | float) else None


def _register(session: Session, utility: str, swap: MeterSwapView) -> dict[str, Any]:
    """Apply the swap to the register, and return the rows that it replaced.

    A mistyped number must not remove or move a meter that is in use somewhere else. An address
    that was never imported is left out: one known meter would make its neighbours look wrong.
    """
    register.lock(session, utility)
    if not register.list_at(session, utility, swap.property):
        return {}
    at: dict[str, Any] = place_of(swap.property)
    meters = (
        (swap.old_number, swap.old_reading, swap.done_on),
        (swap.new_number, swap.new_reading, None),
    )
    rows = {
        key: MeterRow(
            key=key,
            number=number,
            reading=reading,
            read_on=swap.done_on,
            removed_on=removed_on,
            **at,
        )
        for number, reading, removed_on in meters
        if (key := meter_key(number))
    }
    before = register.find(session, utility, list(rows))
    for key, meter in before.items():
        if not (meter.removed_on or meter.is_at(**at)):
            del rows[key]
    register.put(session, utility, rows.values())
    return {key: before[key].model_dump(mode="json") if key in before else None for key in rows}


def _reverse(session: Session, swap: MeterSwap) -> MeterSwapView:
    register.lock(session, swap.utility)
    register.remove(session, swap.utility, list(swap.replaced))
    restored = [MeterRow.model_validate(each) for each in swap.replaced.values() if each]
    register.put(session, swap.utility, restored)
    return swap.line.model_copy(update={"swap_id": new_id(), "reverses": swap.line.swap_id})

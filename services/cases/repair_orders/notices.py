"""The plumber's notice of completed work, and the order that it fulfils."""

from __future__ import annotations

from typing import NamedTuple

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.contract.case_numbers import full_number
from services.cases.contract.types.owners import RepairNotice
from services.cases.model import Case
from services.cases.repair_orders import order, store
from services.cases.repair_orders.rules import Fulfils, is_same_place
from services.cases.store import cases

NUMBER_FIELD = "order_number"


class Match(NamedTuple):
    """The order that a notice is for."""

    order: Case
    is_guess: bool


def is_notice(case: GuardedCase) -> bool:
    return case.type.field(NUMBER_FIELD) is not None


def find_order(notice: GuardedCase) -> Match | None:
    """Return the order with the notice's number, which must be at the same address.

    If no order has that number, guess the address's only open order of the notice's kind.
    """
    row, session = notice.row, notice.work.session
    places, number = notice.type.properties(row.form), row.by_role.get(NUMBER_FIELD, "")

    def is_here(each: Case) -> bool:
        return is_same_place(GuardedCase(notice.work, each).type.properties(each.form), places)

    if named := store.find(session, row.utility, full_number(str(number)) or ""):
        return Match(named, is_guess=False) if is_here(named) and not _is_revoked(named) else None
    found = [
        each
        for each in store.list_open_on(session, row.utility, places)
        if is_here(each) and each.work_status != "closed"
        if row.by_role.get("order_kind") in (None, each.by_role.get("order_kind"))
    ]
    return Match(found[0], is_guess=True) if len(found) == 1 else None


def fulfil(notice: LockedCase, match: Match) -> None:
    """Add a notice that has just been accepted to its order."""
    row, found = notice.row, match.order
    notice.work.session.refresh(found, with_for_update=True)
    if _is_revoked(found):
        return
    terms = order.terms_of(found)
    notices = {**terms.notices, row.id: row.number}
    store.TERMS.set(found, terms.model_copy(update={"notices": notices}))
    store.FULFILS.set(row, Fulfils(order_id=found.id))
    notice.note("close_repair_order", {"case_id": found.id, "number": found.number})
    order.follow_notices(notice.work, found, row.number or "")


def take_back(notice: LockedCase, fulfils: Fulfils) -> None:
    """Remove a notice that is no longer accepted from its order, unless that is disposed of."""
    row, session = notice.row, notice.work.session
    store.FULFILS.set(row, None)
    if found := cases.lock_for_event(session, fulfils.order_id, row.utility):
        terms = order.terms_of(found)
        notices = {key: number for key, number in terms.notices.items() if key != row.id}
        store.TERMS.set(found, terms.model_copy(update={"notices": notices}))
        order.follow_notices(notice.work, found, row.number or "")


def view(notice: GuardedCase, *, for_staff: bool) -> RepairNotice:
    """Return the order that the notice has fulfilled, or would fulfil if it were accepted now."""
    work, fulfils = notice.work, store.FULFILS.get(notice.row)
    if fulfils:
        found = work.session.get(Case, fulfils.order_id)
        match = Match(found, is_guess=False) if found else None
    else:
        match = find_order(notice)
    if match is None or (match.is_guess and not for_staff):
        return RepairNotice()
    return RepairNotice(
        order=order.demand(work, match.order),
        order_id=match.order.id,
        is_guess=match.is_guess,
        is_accepted=fulfils is not None,
    )


def _is_revoked(row: Case) -> bool:
    return row.work_status == "closed" and not order.terms_of(row).notices

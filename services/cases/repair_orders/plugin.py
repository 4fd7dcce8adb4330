"""The steps of a notice or an order that change the order."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Change, Plugin
from services.cases.catalogue.warnings import warning
from services.cases.contract.events.appeals import AppealHandled
from services.cases.contract.types.forms import AnswerWarning
from services.cases.contract.types.objections import Objection, ObjectionKind
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import APPROVED
from services.cases.repair_orders import notices, order
from services.cases.repair_orders.store import FULFILS, TERMS
from services.cases.store import identity
from services.chassis.db.reads import record_case_read
from services.chassis.messages import Event


class RepairOrders(Plugin):
    """Fulfils an order while it has an accepted notice, and questions a doubtful notice."""

    def on_transition(self, case: LockedCase, change: Change) -> None:
        if TERMS.get(case.row):
            _follow_order(case, change)
        elif notices.is_notice(case):
            _follow_notice(case, change)

    def on_event(self, case: LockedCase, event: Event) -> None:
        if not (terms := TERMS.get(case.row)):
            return
        if isinstance(event, AppealHandled) and terms.notices:  # the work is done all the same
            order.follow_notices(case.work, case.row, next(iter(terms.notices.values())))
        order.update(case)

    def reissue_letter(self, case: LockedCase) -> bool:
        return TERMS.get(case.row) is not None and order.reissue_notice(case)

    def view_fields(self, case: GuardedCase) -> dict[str, Any]:
        if TERMS.get(case.row):
            water = {"water_off": order.is_water_off(case.work, case.row)}
            return {"repair": order.view(case.row).model_copy(update=water)}
        if not notices.is_notice(case) or not _may_see_orders(case):
            return {}
        shown = notices.view(case, for_staff=not case.by_firm)
        if shown.order_id:
            record_case_read(case.work, shown.order_id)
        return {"repair_notice": shown}

    def warnings(self, case: GuardedCase) -> list[AnswerWarning]:
        number = case.row.by_role.get(notices.NUMBER_FIELD)
        if number and _may_see_orders(case) and _doubt(case):
            return [warning(case.type, notices.NUMBER_FIELD, "order_number_unknown", str(number))]
        return []

    def objections(self, case: GuardedCase, found: list[Objection]) -> list[Objection]:
        is_pending = notices.is_notice(case) and case.row.status in BEING_HANDLED
        return [*found, doubt] if is_pending and (doubt := _doubt(case)) else found


def _follow_order(case: LockedCase, change: Change) -> None:
    by_staff, facts = case.last_step.by_audience == "operator", case.last_step.facts
    if by_staff and change.action == "close":
        outcome = order.REVOKED if case.row.decision else order.NOT_ISSUED
        facts["reason"] = f"{outcome}\n\n{facts['reason']}".strip()
    if by_staff and change.action in ("reopen", "overturn_decision"):
        order.update(case, repair_by=None)  # back to the advance notice


def _follow_notice(case: LockedCase, change: Change) -> None:
    row, fulfils = case.row, FULFILS.get(case.row)
    is_closed_as_accepted = change.action == "close" and row.stage != "not_accepted"
    if fulfils and row.status in BEING_HANDLED:
        notices.take_back(case, fulfils)
    elif change.before in BEING_HANDLED and (row.status in APPROVED or is_closed_as_accepted):
        if match := notices.find_order(case):
            notices.fulfil(case, match)
    elif change.before in APPROVED and is_closed_as_accepted and not fulfils:  # approved by 0.4
        match = notices.find_order(case)
        if match and not match.is_guess:
            notices.fulfil(case, match)


def _may_see_orders(case: GuardedCase) -> bool:
    return not case.by_firm or case.actor.firm_approved


def _doubt(case: GuardedCase) -> Objection | None:
    match = notices.find_order(case)
    if match and not match.is_guess:
        return None
    if not match and not identity.uses(case.work.session, case.row.utility, "repair_orders"):
        return None
    kind: ObjectionKind = "order_guessed" if match else "order_unknown"
    number = match.order.number if match else ""
    return Objection(objection_id=f"{kind}:{number}", kind=kind, by=number or "")

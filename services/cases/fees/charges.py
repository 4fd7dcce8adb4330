"""Looks up prices, and charges for cases and orders. See docs/fees.md for the rules."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import exists, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.types.fees import WASTED_TRIP, Fee, ListedFee
from services.cases.contract.types.parties import FirmRef
from services.cases.domain.deadlines import local_day
from services.cases.domain.statuses import BEING_HANDLED, UNANSWERED
from services.cases.fees.model import FeeLine
from services.cases.fees.rules import WASTED_TRIP_TITLE, case_item, order_item, with_vat
from services.cases.model import Case, CaseHistory, WorkOrder
from services.cases.model.read_models import current_firm
from services.cases.store import case_types, cases
from services.chassis.db.planned import run_planned
from services.chassis.db.work import Work
from services.chassis.ids import derived_id
from services.chassis.norway import end_of_day

_PRICES = """
SELECT DISTINCT ON (item, kommunenr) item, kommunenr, amount_ore, vat_percent FROM price
WHERE utility = %(utility)s AND applies_at <= %(at)s
    AND NOT EXISTS (SELECT FROM known_utility
        WHERE utility = %(utility)s AND (modules_off ? 'fees' OR fees_since > %(at)s))
ORDER BY item, kommunenr, applies_at DESC
"""
_CLERICAL = (
    "create",
    "register",
    "link_appeal",
    "appeal_reversal",
    "refer",
    "correct_registration",
    "route",
    "post_letter",
    "unpost_letter",
)
"""What staff do for a person that the portal does for a firm. It does not count as handling."""
_IDENTIFYING = ("case_id", "case_number", "cause", "firm_orgnr", "amount_ore", "vat_percent")
_LINES = """
SELECT case_id, firm_orgnr, amount_ore, vat_percent FROM fee_line WHERE case_id = ANY(%(ids)s)
"""


def prices_at(session: Session, utility: str, at: datetime) -> dict[str, ListedFee]:
    """Return the fees that applied at a time, by item. Items without any fee are left out."""
    listed = {}
    for item, fees in _load(session, utility, at).items():
        if any(each.amount_ore for each in fees.values()):
            common = fees.pop("", with_vat(0, 0))
            listed[item] = ListedFee(**dict(common), municipalities=fees)
    return listed


def prices_for(session: Session, case: Case, at: datetime) -> dict[str, Fee]:
    """Return the fees that applied in the case's municipality. Free items are left out."""
    own = _municipality(session, case)
    fees = {item: x.get(own, x.get("")) for item, x in _load(session, case.utility, at).items()}
    return {item: fee for item, fee in fees.items() if fee and fee.amount_ore}


def of_case(session: Session, case: Case) -> Fee | None:
    """Return the fee for handling the case, as listed when it was submitted.

    Only the day of a registered application is known, so it gets that day's last price.
    """
    sent_at = case.submitted_at
    if sent_at and case.is_registered:
        sent_at = end_of_day(local_day(sent_at)) - timedelta(microseconds=1)
    return prices_for(session, case, sent_at).get(case_item(case.type)) if sent_at else None


def due_for(session: Session, case: Case) -> Fee | None:
    """Return the listed fee while the case is handled, and afterwards what was charged for it."""
    if case.status in BEING_HANDLED:
        return of_case(session, case)
    own = select(FeeLine).filter_by(case_id=case.id, order_number="")
    lines = session.scalars(own).all()
    amount_ore = sum(line.amount_ore for line in lines)
    return with_vat(amount_ore, lines[0].vat_percent) if amount_ore else None


def charged(work: Work, case_ids: Sequence[str]) -> dict[str, int]:
    """Return each case's charges less credits, in øre with VAT. A firm gets only its own."""
    actor, totals = work.actor, Counter[str]()
    for case_id, orgnr, ore, vat in run_planned(work.session, _LINES, {"ids": list(case_ids)}):
        if orgnr == actor.firm_orgnr or (actor.audience == "operator" and actor.scopes is None):
            totals[case_id] += with_vat(ore, vat).total_ore
    return totals


def _load(session: Session, utility: str, at: datetime) -> dict[str, dict[str, Fee]]:
    found: dict[str, dict[str, Fee]] = {}
    for item, kommunenr, ore, vat in run_planned(session, _PRICES, {"utility": utility, "at": at}):
        found.setdefault(item, {})[kommunenr] = with_vat(ore, vat)
    return found


def _municipality(session: Session, case: Case) -> str:
    """Return the municipality of the first property or, without one, of the case referred to."""
    with session.no_autoflush:
        case_type = case_types.get(session, case.type, case.type_version)
        if properties := case_type.properties(case.form):
            return properties[0].kommunenr
        number = case.form.get(case_type.case_field) if case.submitted_at else None
        followed = cases.find_named(session, case.utility, number) if number else None
        if followed is None:
            return ""
        properties = case_types.get(session, followed.type, followed.type_version).properties(
            followed.form
        )
    return properties[0].kommunenr if properties else ""


def charge_case(work: Work, case: Case, ended_at: datetime) -> None:
    """Charge for a case whose handling has ended, unless it was charged before a reopening.

    A withdrawn case is free if no member of staff had begun to handle it by `ended_at`. After
    `credit_case`, a notice is charged again only if it is answered.
    """
    item, fee = case_item(case.type), of_case(work.session, case)
    is_withdrawn = case.status == "withdrawn"
    if fee is None or (is_withdrawn and not _was_handled(work.session, case.id, ended_at)):
        return
    cause = _case_cause(work.session, case.id)
    if cause != "case" and _is_dropped(work.session, case):
        return
    _charge(
        work,
        case,
        fee,
        cause=cause,
        kind="withdrawn_case" if is_withdrawn else "case",
        item=item,
        title=case.type_title,
        order_number="",
        **applicant_as_payer(case),
    )


def applicant_as_payer(case: Case) -> dict[str, Any]:
    """Return the columns of a line that the case's present applicant pays."""
    return {
        "firm_name": case.applicant.name,
        "postal_address": case.applicant.postal_address,
        "firm_orgnr": case.firm_orgnr,
        "own_reference": case.own_reference,
        "client": case.customer,
    }


def credit_case(work: Work, case: Case, reason: str) -> bool:
    """Credit the fee of an undone acceptance. Return False if it had none, or it was waived."""
    cause = _case_cause(work.session, case.id)
    line = _find_current(work.session, case.id, cause)
    return line is not None and credit(work, line, reason, cause="reopened")


def _case_cause(session: Session, case_id: str) -> str:
    """Identify the case's current charge; each `credit_case` makes room for a new one."""
    of_case = select(func.count()).where(FeeLine.case_id == case_id)
    with session.no_autoflush:
        credited = session.scalar(of_case.where(FeeLine.cause.startswith("reopened:")))
    return f"case:{credited}" if credited else "case"


def _is_dropped(session: Session, case: Case) -> bool:
    """Return whether a reopened notice ends unanswered. Closing answers only one without work."""
    of_work = exists().where(CaseHistory.case_id == case.id, CaseHistory.action == "accept_notice")
    if case.status != "closed":
        return case.status in UNANSWERED
    with session.no_autoflush:
        return bool(session.scalar(select(of_work)))


def record_order_action(work: Work, case: Case, order: WorkOrder, action: str) -> None:
    """Charge for completed work or a wasted trip, and credit work that is reopened.

    Call this after the action is added to the order's log.
    """
    is_wasted = action == "wasted_trip"
    item = WASTED_TRIP if is_wasted else order_item(order.kind)
    if action not in {"complete", "report_fault", "wasted_trip", "reopen"}:
        return
    last = None if is_wasted else _find_last(work.session, case.id, item, order.number)
    if action == "reopen":
        if last:
            credit(work, last, order.log[-1].reason, cause="undone")
        return
    if last and _credited_as(work.session, last) in (None, "waived"):
        return
    if fee := prices_for(work.session, case, order.created_at).get(item):
        payer = _payer(work.session, order)
        _charge(
            work,
            case,
            fee,
            cause=_order_cause(work.session, order, is_wasted=is_wasted),
            kind="wasted_trip" if is_wasted else "order",
            item=item,
            title=WASTED_TRIP_TITLE if is_wasted else order_kinds()[order.kind].label,
            order_number=order.number,
            firm_name=payer.name,
            firm_orgnr=payer.orgnr,
            own_reference=case.own_reference if payer.firm_id == case.firm.firm_id else "",
        )


def _order_cause(session: Session, order: WorkOrder, *, is_wasted: bool) -> str:
    """Identify a charge, whichever other steps the order has had."""
    if is_wasted:
        return f"trip:{order.id}:{sum(each.action == 'wasted_trip' for each in order.log)}"
    earlier = select(func.count()).where(
        FeeLine.case_id == order.case_id, FeeLine.cause.startswith(f"done:{order.id}:")
    )
    with session.no_autoflush:
        return f"done:{order.id}:{session.scalar(earlier)}"


def credit(work: Work, line: FeeLine, reason: str, *, cause: str = "credit") -> bool:
    """Add the credit that cancels a charge. Return False if it already has one."""
    changed = {"cause": f"{cause}:{line.id}", "kind": "credit", "amount_ore": -line.amount_ore}
    return _add(work, {**_columns(line), **changed, "credits": line.id, "reason": reason})


def charge_again(work: Work, line: FeeLine, reason: str, **changed: Any) -> bool:
    """Credit a charge and add the right one.

    Returns False if that has been done before, or what was charged for has been undone.
    """
    if _credited_as(work.session, line) in ("undone", "reopened"):
        return False
    credit(work, line, reason)
    return _add(work, {**_columns(line), **changed, "cause": f"again:{line.id}", "reason": reason})


def follow_person(work: Work, case: Case, reason: str) -> None:
    """Charge again if the name or address of the person who pays for the case has changed."""
    line = _find_current(work.session, case.id, _case_cause(work.session, case.id))
    payer = case.applicant.name, case.applicant.postal_address
    if (
        line
        and (line.firm_name, line.postal_address) != payer
        and not _credited_as(work.session, line)
    ):
        charge_again(work, line, reason, **applicant_as_payer(case))


def _credited_as(session: Session, line: FeeLine) -> str | None:
    """Return the `cause` that was given to `credit` for this charge, if it has been credited."""
    with session.no_autoflush:
        cause = session.scalar(select(FeeLine.cause).filter_by(credits=line.id))
    return cause and cause.partition(":")[0]


def _find_last(session: Session, case_id: str, item: str, order_number: str) -> FeeLine | None:
    same = select(FeeLine).filter_by(case_id=case_id, item=item, order_number=order_number)
    with session.no_autoflush:
        return session.scalar(same.filter_by(credits=None).order_by(FeeLine.at.desc()).limit(1))


def _find_current(session: Session, case_id: str, cause: str) -> FeeLine | None:
    """Return the charge with this cause, or the one that has taken its place."""
    line = session.scalar(select(FeeLine).filter_by(case_id=case_id, cause=cause))
    return line and (_find_current(session, case_id, f"again:{line.id}") or line)


def _columns(line: FeeLine) -> dict[str, Any]:
    return {column.name: getattr(line, column.name) for column in FeeLine.__table__.columns}


def _payer(session: Session, order: WorkOrder) -> FirmRef:
    """Return the firm that pays for the order, or the firm that it was merged into."""
    firm = order.placed_by or order.firm
    return session.scalar(select(current_firm(firm.firm_id, order.utility))) or firm


def _was_handled(session: Session, case_id: str, until: datetime) -> bool:
    by_staff = exists().where(
        CaseHistory.case_id == case_id,
        CaseHistory.by_audience == "operator",
        CaseHistory.at <= until,
        CaseHistory.action.not_in(_CLERICAL),
        ~CaseHistory.facts.has_key("received_on"),
    )
    with session.no_autoflush:
        return bool(session.scalar(select(by_staff)))


def _charge(work: Work, case: Case, fee: Fee, **columns: Any) -> None:
    about = {
        "utility": case.utility,
        "case_id": case.id,
        "case_number": case.number or "",
        "client": case.customer,
        "place": case.place,
        "kommunenr": _municipality(work.session, case),
        "own_reference": case.own_reference,
    }
    same = select(FeeLine.amount_ore).filter_by(
        case_id=case.id, item=columns["item"], order_number=columns["order_number"]
    )
    corrected = same.where(FeeLine.cause.startswith("again:")).order_by(FeeLine.at.desc()).limit(1)
    with work.session.no_autoflush:  # a correction holds if the same thing is charged again
        amount_ore = work.session.scalar(corrected) or fee.amount_ore
    amount = {"amount_ore": amount_ore, "vat_percent": fee.vat_percent}
    _add(work, {**about, **amount, "reason": "", **columns})


def _add(work: Work, columns: dict[str, Any]) -> bool:
    """Add a line. Its id follows from what is billed, so it is the same after a restore."""
    line_id = derived_id(*(columns[name] for name in _IDENTIFYING))
    rank = "0" if columns.get("credits") else "1"  # a credit precedes the charge that replaces it
    new = insert(FeeLine).values({**columns, "id": rank + line_id[1:], "at": work.now})
    with work.session.no_autoflush:  # the case may be in the middle of a transition
        return work.session.scalar(new.on_conflict_do_nothing().returning(FeeLine.id)) is not None

"""Conversion of transfers, changed deadlines, orders and opinions to journal records."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import Any, get_args

from sqlalchemy.orm import Session

from services.cases.case import records
from services.cases.catalogue.orders import order_kinds
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.records import CaseRecord, ReminderSubject, StepSubject
from services.cases.domain.deadlines import local_day
from services.cases.model import CaseHistory, Opinion, WorkOrder
from services.cases.store import orders
from services.chassis.i18n import LANGUAGES, show_date, show_datetime

ACTIONS = frozenset(get_args(StepSubject))
REMINDERS = frozenset(get_args(ReminderSubject))


def of_steps(session: Session, steps: Sequence[CaseHistory]) -> list[CaseRecord]:
    """Return the records of one case's history entries of `ACTIONS`."""
    has_orders = any("order" in step.facts for step in steps)
    placed = orders.list_of_case(session, steps[0].case_id) if has_orders else ()
    by_number = {order.number: order for order in placed}
    return [_of_step(step, by_number.get(step.facts.get("order", ""))) for step in steps]


def of_urgent_order(order: WorkOrder) -> CaseRecord:
    """Return an order that the duty centre took by phone, which has no history entry."""
    return CaseRecord(
        source=f"order:{order.id}",
        subject="order_work",
        incoming=True,
        at=order.created_at,
        by=order.log[0].by,
        text=_details(order),
        facts=list(_facts({"order": order.number, "kind_title": order_kinds()[order.kind].label})),
    )


def of_opinion(opinion: Opinion) -> CaseRecord:
    """Return a unit's answer with the question."""
    return CaseRecord(
        source=f"opinion:{opinion.id}",
        subject="opinion",
        incoming=False,
        at=opinion.closed_at or opinion.asked_at,
        by=(opinion.closed_by or opinion.asked_by).name,
        facts=[("unit", _same(opinion.unit_name))],
        rows=[records.row(_same(f"{opinion.question} ({opinion.asked_by.name})"), opinion.answer)],
    )


def with_deadline(record: CaseRecord, due_at: datetime | None) -> CaseRecord:
    """Return the record with a deadline that its history entry does not store."""
    facts = {"due_at": due_at.isoformat()} if due_at else {}
    return _with_facts(record, facts)


def with_codes(record: CaseRecord, codes: Mapping[str, str]) -> CaseRecord:
    """Return the record with the codes that choose sentences of its letter."""
    return record.model_copy(update={"facts": [(name, _same(x)) for name, x in codes.items()]})


def _of_step(step: CaseHistory, order: WorkOrder | None) -> CaseRecord:
    has_details = step.action in ("order_work", "order_change")
    text = _details(order, step.written_by) if order and has_details else ""
    record = _with_facts(records.of_step(step, text), step.facts)
    return records.with_firm(record, order.firm.firm_id, order.firm.name) if order else record


def _with_facts(record: CaseRecord, facts: Mapping[str, Any]) -> CaseRecord:
    return record.model_copy(update={"facts": list(_facts(facts)), "until": _last_day(facts)})


def _details(order: WorkOrder, firm_id: str = "") -> str:
    """Return the texts, or those that the firm wrote. Another author's are in an earlier record."""
    texts = order.details.texts.items()
    own = (text for name, text in texts if not firm_id or order.written_by.get(name) == firm_id)
    return "\n\n".join(filter(None, own))


def _facts(facts: Mapping[str, Any]) -> Iterator[tuple[str, Texts]]:
    yield from (
        (name, _same(facts[name]))
        for name in ("order", "from", "to", "via", "agent")
        if name in facts
    )
    for each in facts.get("confirmations", ()):
        yield each["side"], _same(each["by"])
    if "kind_title" in facts:
        yield "kind", facts["kind_title"]
    if facts.get("starts_at"):
        at = datetime.fromisoformat(facts["starts_at"])
        yield "starts_at", {each: show_datetime(at, each) for each in LANGUAGES}
    if day := _last_day(facts):
        yield "until", {each: show_date(day, each) for each in LANGUAGES}


def _last_day(facts: Mapping[str, Any]) -> date | None:
    if "due_at" in facts:  # the midnight after the last day
        return local_day(datetime.fromisoformat(facts["due_at"]) - timedelta(seconds=1))
    return date.fromisoformat(facts["until"]) if "until" in facts else None


def _same(text: str) -> Texts:
    return dict.fromkeys(LANGUAGES, text)

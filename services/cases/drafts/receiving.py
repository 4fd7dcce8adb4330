"""Receipt of a submitted case: routing, numbering and the receipt's content."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.case_rules import intake
from services.cases.catalogue.receipt import answers_for_receipt
from services.cases.contract.events.life import CaseReceived
from services.cases.domain.zones import FALLBACK
from services.cases.effects.references import lock_followed_case, refer
from services.cases.model.journal import JournalBacklog
from services.cases.store import cases, orders, zones
from services.chassis.messages import Actor


def receive(case: LockedCase, filenames: dict[str, str], *, by: Actor) -> None:
    """Receive the case as the system: route and number it, and publish the receipt's content."""
    row, work = case.row, case.work
    followed = lock_followed_case(case)
    if followed is None or case.type.property_field:
        zone = zones.route(work.session, row.utility, case.type.properties(row.form))
    else:  # no property field: inherit from the referenced case
        row.place, row.property_text = followed.row.place, followed.row.property_text
        row.index_answers(case.type.free_text(row.form))
        zone = followed.row.zone or FALLBACK
    may_have_orders = row.zone == FALLBACK  # urgent ones, placed while it was a draft
    intake.route(case, zone)
    if may_have_orders:
        orders.move_to_zone(work.session, row.id, row.zone or zone)
        work.session.add(JournalBacklog(case_id=row.id))
    case.schedule_interim_answer(row.submitted_at)
    # Allocate the number last: the counter's lock blocks the utility's other submissions.
    row.number = cases.next_number(work.session, row.utility, work.now)
    case.apply(
        "receive", facts={"number": row.number, "zone": row.zone}, actor=by, since=row.submitted_at
    )
    row.received_at = row.complete_at = row.submitted_at
    case.note("issue_letter", {"letter": "receipt"}, actor=by)  # the documents service renders it
    row.firm_news_at = None  # the automatic receipt is not an unread change
    if row.by_role.get("wants_delay"):  # forvaltningsloven section 42 requires an answer
        case.await_answer()
    if followed is not None:
        refer(followed, case)
    case.emit(CaseReceived, actor=by, **receipt_fields(case, filenames))


def receipt_fields(case: LockedCase, filenames: dict[str, str]) -> dict[str, Any]:
    row = case.row
    return {
        "received_at": row.received_at,
        "expected_by": case.promise_answer(),
        "approval": case.approval,
        "is_appeal": row.lifecycle == "appeal",
        "zone": case.zone_contact,
        **answers_for_receipt(case.type, row.form, filenames),
        "client": case.client,
        "document_ids": list(filenames),
    }

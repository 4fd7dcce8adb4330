"""Changes and views of a repair order, whose decision is the order itself."""

from __future__ import annotations

from typing import Any

from services.cases.case import records
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.catalogue.statutory import statutory_types
from services.cases.contract.events.endings import CaseClosed, CaseReopened
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.events.owners import RepairLetterOrdered
from services.cases.contract.types.owners import RepairDemand, RepairOrder
from services.cases.contract.types.parties import CaseLink, PersonRef
from services.cases.domain.deadlines import local_day
from services.cases.model import Case
from services.cases.repair_orders.rules import Terms
from services.cases.repair_orders.store import TERMS
from services.cases.store import cases, documents, identity, orders
from services.chassis.db.work import Work
from services.chassis.i18n import show_date
from services.chassis.norway import end_of_day

# What the owner's letters say, in the language of letters to persons.
FULFILLED = "Pålegget er oppfylt. Vi har godtatt meldingen {number} om at arbeidet er gjort."
REPAIRED = "Vi har godtatt meldingen {number} om at feilen er utbedret, og gir ikke pålegg."
UNDONE = "Meldingen {number} om arbeidet er ikke lenger godtatt."
RESUMED = "Pålegget gjelder igjen, med frist {day}."
UNDER_APPEAL = "Klagen er fortsatt til behandling."
REVOKED = "Pålegget er opphevet, og du trenger ikke følge det."
NOT_ISSUED = "Vi gir ikke pålegg i denne saken."


def terms_of(row: Case) -> Terms:
    return Terms.model_validate(TERMS.get(row))


def update(case: LockedCase, **changes: Any) -> None:
    """Change the order's terms, and store the deadline, turn and stage that follow from them."""
    row, terms = case.row, terms_of(case.row).model_copy(update=changes)
    TERMS.set(row, terms)
    row.expected_by = end_of_day(terms.due_on)
    row.stage = terms.stage(row.status, local_day(case.work.now))
    case.update_turn()


def follow_notices(work: Work, row: Case, number: str) -> None:
    """Close an order that has an accepted notice, or reopen one that has lost its last."""
    is_fulfilled = bool(terms_of(row).notices)
    if is_fulfilled == (row.work_status == "closed"):
        return
    order = lock_as_system(work, row)
    reason = _reason(row, number)
    order.apply("close" if is_fulfilled else "reopen", facts={"reason": reason})
    event = CaseClosed if is_fulfilled else CaseReopened
    # During an appeal the case is neither closed nor reopened, so the letter must not say so.
    record = records.of_step(
        order.last_step, subject="message" if row.status == "appealed" else None
    )
    waiting: dict[str, Any] = (
        {"water_off_after": terms_of(row).incident}
        if is_fulfilled and is_water_off(work, row)
        else {}
    )
    order.emit(event, reason=reason, record=record, **waiting)


def is_water_off(work: Work, row: Case) -> bool:
    """Return whether the water is off after the incident that the order was made from."""
    return orders.is_off_at_incident(work.session, row.utility, terms_of(row).incident)


def _reason(row: Case, number: str) -> str:
    terms = terms_of(row)
    if terms.notices:
        sentences = [FULFILLED if row.decision else REPAIRED]
    else:
        sentences = [UNDONE, RESUMED] if row.decision else [UNDONE]
    if row.status == "appealed":
        sentences.append(UNDER_APPEAL)
    return " ".join(sentences).format(number=number, day=show_date(terms.due_on, "nb"))


def find_responsible(case: LockedCase) -> PersonRef | None:
    """Return the actor or else the zone's caseworker, or else any caseworker."""
    session, utility = case.work.session, case.row.utility
    for person_id in (case.actor.user_id, case.zone.default_caseworker_id if case.zone else None):
        if found := identity.find_caseworker(session, utility, person_id):
            return found
    return next(iter(identity.list_staff(session, utility, "caseworker")), None)


def assign(case: LockedCase, person: PersonRef) -> None:
    """Make a caseworker responsible who has not asked to be, and notify them."""
    case.row.caseworker = person
    case.note("assign", {"caseworker": person.name})
    case.emit(CaseAssigned, former=None, assigned_by=None)


def author(case: LockedCase) -> PersonRef:
    return PersonRef(person_id=case.actor.user_id, name=case.actor.name)


def send_letter(case: LockedCase) -> None:
    case.emit(
        RepairLetterOrdered,
        repair=view(case.row),
        description=case.row.by_role.get("description", ""),
        zone=case.zone_contact,
        decided_by=author(case),
        appeal_weeks=case.type.definition.appeal_weeks,
        appeal_body=case.appeal_body,
    )


def reissue_notice(case: LockedCase) -> bool:
    """Write the advance notice again with as long to comment, unless the case has moved on."""
    row = case.row
    if row.decision or row.earlier_decisions or row.status != "in_progress":
        return False
    steps = cases.list_history(case.work.session, row.id)
    written = [x.at for x in steps if x.action in ("send_advance_notice", "reissue_letter")]
    waited = local_day(case.work.now) - local_day(max(x for x in written if x < case.work.now))
    update(case, respond_by=terms_of(row).respond_by + waited)
    send_letter(case)
    return True


def view(row: Case) -> RepairOrder:
    terms, issued = terms_of(row), row.decision
    latest = issued or next(reversed(row.earlier_decisions), None)
    return RepairOrder(
        **terms.model_dump(exclude={"notices"}),
        ordered_at=row.decided_at,
        text=latest.text if latest else "",
        legal_basis=latest.legal_basis if latest else "",
        appeal_until=row.appeal_until,
        closed_by=next(iter(terms.notices), ""),
        notices=[CaseLink(case_id=key, number=number) for key, number in terms.notices.items()],
    )


def demand(work: Work, row: Case) -> RepairDemand:
    """Return what the order demands, without its text if any part of it is shielded from firms."""
    terms, is_shielded = terms_of(row), documents.list_shielded(work.session, row.id)
    text = row.decision.text if row.decision else row.by_role.get("description", "")
    return RepairDemand(
        number=row.number or "",
        stage=terms.stage(row.work_status, local_day(work.now)),
        kind=row.by_role.get("order_kind", "other"),
        property=GuardedCase(work, row).type.properties(row.form)[0],
        text=None if is_shielded else text,
        due_on=terms.due_on,
        is_issued=row.decision is not None,
        water_off=is_water_off(work, row),
        notice_type=statutory_types().repair_notice,
    )

"""Submission of a case, which the utility receives in the same transaction."""

from __future__ import annotations

from services.cases.appeals.steps import start_appeal_by_case
from services.cases.case import answer_warnings
from services.cases.case.locked import LockedCase
from services.cases.case_rules import intake
from services.cases.catalogue.receipt import answers_for_receipt
from services.cases.contract.errors import FormIncomplete
from services.cases.contract.events.life import CaseFollowed, CaseReceived, CaseSubmitted
from services.cases.contract.operations.drafts import SubmitCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import CaseLink, PersonRef
from services.cases.domain.zones import FALLBACK
from services.cases.drafts.service_area import find_outside
from services.cases.model.journal import JournalBacklog
from services.cases.store import cases, documents, orders, submissions, zones
from services.chassis.db.work import Work
from services.chassis.messages import Actor, FieldError


def submit_case(request: SubmitCase, work: Work) -> CaseView:
    """Submit a draft; the reply includes the case number, zone and expected answer date.

    Files may still be under inspection. A notice that meets an acceptance rule is accepted at once
    if none is. Raises CaseNotFound, StaleVersion, ActionNotOpen,
    NotYourPart, RoleMissing, FirmNotApproved, NotForYourProfession, QualificationMissing,
    UtilityNotOpen, TypeNotOpen, DraftOutdated, IntakeFrozen, FormIncomplete, DocumentNotReady,
    WarningsUnconfirmed.
    """
    case = LockedCase.load(work, request.case_id)
    row = case.row
    if request.version is not None and row.status == "draft":
        case.ensure_version(request.version)
    if row.status == "draft" and case.type.map_fields:  # a layer may have changed since the save
        case.set_form(row.form, row.unfinished)
    if request.confirmed_warnings is not None:
        case.ensure_open("submit")  # errors take priority over warnings
        answer_warnings.ensure_confirmed(case, request.confirmed_warnings)
    with work.session.no_autoflush:  # write the row and its twenty indexes once, at the end
        case.apply("submit")
        if request.within_area:
            _ensure_within_area(case)
        case.set_form(case.type.visible(row.form))
        attached = case.type.attachments(row.form)
        files = documents.mark_submitted(work, row.id, attached)
        row.submitted_at = work.now
        row.contact = PersonRef(person_id=work.actor.user_id, name=work.actor.name)
        submissions.add(work, row)
        case.emit(CaseSubmitted, document_ids=list(attached))  # only for the audit log
        filenames = {document_id: file.filename for document_id, file in files.items()}
        _receive(case, filenames, by=Actor.system("cases", row.utility))
        if row.intake_rules is None:
            return case.view(same_related=True)
    intake.accept_if_ready(work, row)
    return case.view()


def _ensure_within_area(case: LockedCase) -> None:
    errors = [
        FieldError(field=each.field, code=each.code, facts=each.facts)
        for each in find_outside(case)
    ]
    if errors:
        raise FormIncomplete(errors=errors)


def _receive(case: LockedCase, filenames: dict[str, str], *, by: Actor) -> None:
    """Receive the case as the system: route and number it, and publish the receipt's content."""
    row, work = case.row, case.work
    followed = _lock_followed_case(case)
    if followed is None or case.type.property_field:
        zone = zones.route(work.session, row.utility, case.type.properties(row.form))
    else:  # no property field: inherit from the referenced case
        row.place, row.property_text = followed.row.place, followed.row.property_text
        zone = followed.row.zone or FALLBACK
    may_have_orders = row.zone == FALLBACK  # urgent ones, placed while it was a draft
    intake.route(case, zone)
    if may_have_orders:
        orders.move_to_zone(work.session, row.id, row.zone or zone)
        work.session.add(JournalBacklog(case_id=row.id))
    case.schedule_interim_answer()
    # Allocate the number last: the counter's lock blocks the utility's other submissions.
    row.number = cases.next_number(work.session, row.utility, work.now)
    case.apply("receive", facts={"number": row.number, "zone": row.zone}, actor=by)
    row.received_at = row.complete_at = work.now
    case.note("issue_letter", {"letter": "receipt"}, actor=by)  # the documents service renders it
    row.firm_news_at = None  # the automatic receipt is not an unread change
    if followed is not None:
        _refer(followed, case)
    case.emit(
        CaseReceived,
        actor=by,
        received_at=row.received_at,
        expected_by=row.expected_by,
        zone=case.zone_contact,
        **answers_for_receipt(case.type, row.form, filenames),
        client=case.type.client(row.form),
        document_ids=list(filenames),
    )


def _lock_followed_case(case: LockedCase) -> LockedCase | None:
    """Lock the case that this case's form refers to; return None if there is none."""
    followed = case.find_followed_case()
    if followed is None:
        return None
    case.work.session.refresh(followed, with_for_update=True)
    return LockedCase(case.work, followed)


def _refer(followed: LockedCase, case: LockedCase) -> None:
    """Record the new case in the timeline of the case that it refers to, and start an appeal there
    or publish `CaseFollowed`.
    """
    row = case.row
    facts = {"case_id": row.id, "number": row.number, "type_title": row.type_title}
    followed.note("refer", facts)
    if row.lifecycle == "appeal" and followed.can_be_appealed:
        start_appeal_by_case(followed, case)
    else:
        link = CaseLink(case_id=row.id, number=row.number)
        followed.emit(CaseFollowed, following=link, following_title=row.type_title)

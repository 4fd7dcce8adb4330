"""Operations for sending deficiency letters (mangelbrev) and closing unanswered cases.

The firm's answer is in `supplement_case.py`; changes to a sent letter are in `sent_letters.py`.
"""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.case.own_reference import may_be_foreign
from services.cases.case.questions import ask_about_quotations
from services.cases.case.texts import TextsForCase
from services.cases.case.visible import VisibleCase
from services.cases.catalogue.case_type import CaseType
from services.cases.contract.errors import CaseNotFound, NothingPrepared
from services.cases.contract.events.deficiencies import InformationRequested
from services.cases.contract.events.endings import CaseClosedUnanswered
from services.cases.contract.operations.deficiencies import (
    CloseUnanswered,
    CloseUnansweredCases,
    GetDeficiencyStatistics,
    GetSubmissions,
    ListUnanswered,
    PrepareFromChecklist,
    PrepareLetter,
    PreviewClosing,
    PreviewInformationRequest,
    RequestInformation,
    SendLetter,
)
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import (
    ClosingOutcome,
    ClosingReport,
    DeficiencyStatistics,
    FieldChange,
    FileChange,
    PreparedLetter,
    Submissions,
    SubmissionView,
    UnansweredLetters,
)
from services.cases.contract.types.parties import PersonRef
from services.cases.deficiencies import letter as deficiency_letters
from services.cases.deficiencies.store import statistics, unanswered
from services.cases.domain.deadlines import local_day
from services.cases.domain.submissions import changed_fields, files_of
from services.cases.domain.withheld import shown_to
from services.cases.model import Submission
from services.cases.model.case_indexes import OWN_REFERENCE
from services.cases.store import identity, letters, submissions
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Refusal
from services.chassis.messages.checks import Checks
from services.chassis.norway import end_of_day, start_of_day

YEAR = timedelta(days=365)
MAX_PERIOD = timedelta(days=10 * 366)


def request_information(request: RequestInformation, work: Work) -> CaseView:
    """Send a deficiency letter; a minor deficiency pauses the deadline and a major one resets it.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, DateInThePast, UnknownTarget, and
    InvalidRequest for a due date very near or far ahead, unless confirmed.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("request_information")
    deficiency_letters.ensure_valid_due_date(case, request.due_on)
    letter, items = deficiency_letters.send(
        case,
        request.missing,
        due_on=request.due_on,
        severity=request.severity,
        document_ids=request.document_ids,
    )
    deficiency_letters.publish(case, letter, items)
    return case.view()


def preview_information_request(
    request: PreviewInformationRequest, work: Work
) -> InformationRequested:
    return work.rehearse(lambda: request_information(request.move, work), InformationRequested)


def prepare_letter(request: PrepareLetter, work: Work) -> CaseView:
    """Save a draft of a deficiency letter, shared among staff and hidden from the firm.

    Saving without items deletes the draft. Raises the same errors as `request_information`.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("request_information")
    deficiency_letters.ensure_valid_due_date(case, request.due_on)
    deficiency_letters.ensure_targets_exist(case, request.missing)
    if request.missing:
        letter = PreparedLetter(
            missing=request.missing,
            due_on=request.due_on,
            severity=request.severity,
            prepared_at=work.now,
            prepared_by=PersonRef(person_id=work.actor.user_id, name=work.actor.name),
        )
        letters.save_prepared(work.session, request.case_id, letter)
    else:
        letters.delete_prepared(work.session, request.case_id)
    case.row.updated_at = work.now
    facts = {"items": len(request.missing)}
    work.record("letter_prepared", chain=f"case:{request.case_id}", facts=facts)
    return case.view()


def prepare_from_checklist(request: PrepareFromChecklist, work: Work) -> CaseView:
    """Add the items of failed checklist points to the draft, in the checklist's order.

    Raises InvalidRequest for a point that the case's checklist lacks, and the errors of
    `prepare_letter`.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("request_information")
    points = {each.text_id: each.item for each in TextsForCase(case).items(in_checklist=True)}
    if unknown := [each for each in request.point_ids if each not in points]:
        error = FieldError(field="point_ids", code="unknown_point", facts={"name": unknown[0]})
        raise InvalidRequest(errors=[error])
    draft = letters.get_prepared(work.session, request.case_id)
    missing = list(draft.missing) if draft else []
    missing += [
        item for key, item in points.items() if key in request.point_ids and item not in missing
    ]
    deficiency_letters.ensure_room(len(missing))
    terms = draft.model_dump(include={"due_on", "severity"}) if draft else {}
    extended = PrepareLetter(case_id=request.case_id, missing=missing, **terms)
    with work.checking(Checks(open=[])):  # the draft's date was confirmed when it was saved
        return prepare_letter(extended, work)


def send_letter(request: SendLetter, work: Work) -> CaseView:
    """Send the saved draft of a deficiency letter.

    Raises CaseNotFound, RoleMissing, ActionNotOpen, NothingPrepared, and DateInThePast or
    UnknownTarget if the draft has become invalid.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("request_information")
    prepared = letters.get_prepared(work.session, request.case_id)
    if prepared is None:
        raise NothingPrepared
    ask_about_quotations(case, prepared)
    letter, items = deficiency_letters.send(
        case,
        prepared.missing,
        due_on=prepared.due_on,
        severity=prepared.severity,
        document_ids=request.document_ids,
    )
    deficiency_letters.publish(case, letter, items)
    return case.view()


def list_unanswered(request: ListUnanswered, work: Work) -> UnansweredLetters:
    """List overdue deficiency letters and when each case may be closed."""
    return UnansweredLetters(items=unanswered.list_unanswered(work, request.limit))


def close_unanswered(request: CloseUnanswered, work: Work) -> CaseView:
    """Close a case with an unanswered deficiency letter, after the announced closing date.

    The firm gets a letter that explains its options. Raises CaseNotFound, RoleMissing,
    ActionNotOpen, ClosingNotAnnounced.
    """
    case = LockedCase.load(work, request.case_id)
    _close(case, request.reason)
    return case.view()


def preview_closing(request: PreviewClosing, work: Work) -> CaseClosedUnanswered:
    return work.rehearse(lambda: close_unanswered(request.move, work), CaseClosedUnanswered)


def close_unanswered_cases(request: CloseUnansweredCases, work: Work) -> ClosingReport:
    """Close several unanswered cases, or report the outcome of doing so if `dry_run` is set.

    Each case is checked separately and gets its own letter. A refused case does not block the
    others, and repeating the request is safe.
    """
    chosen = list(dict.fromkeys(request.case_ids))
    # Lock in id order so that concurrent bulk closings cannot deadlock.
    outcomes = {case_id: _closing_outcome(work, case_id, request) for case_id in sorted(chosen)}
    return ClosingReport(dry_run=request.dry_run, items=[outcomes[each] for each in chosen])


def _closing_outcome(work: Work, case_id: str, request: CloseUnansweredCases) -> ClosingOutcome:
    try:
        case = LockedCase.load(work, case_id)
    except CaseNotFound as unknown:
        return ClosingOutcome(case_id=case_id, outcome="refused", code=unknown.code)
    named: dict[str, Any] = {"case_id": case_id, "number": case.row.number}
    if case.row.status == "closed_unanswered":
        return ClosingOutcome(**named, outcome="already_closed")
    try:
        with work.savepoint():
            if request.dry_run:
                case.ensure_open("close_unanswered")
                return ClosingOutcome(**named, outcome="would_close")
            _close(case, request.reason)
            return ClosingOutcome(**named, outcome="closed")
    except Refusal as refusal:
        return ClosingOutcome(**named, outcome="refused", code=refusal.code)


def _close(case: LockedCase, reason: str) -> None:
    letter, now = letters.find_open(case.work.session, case.row.id), case.work.now
    number = letter.number if letter else 0
    case.apply("close_unanswered", facts={"letter": number, "reason": reason})
    deficiency_letters.close(case)
    case.row.interim_due_at = None
    case.emit(
        CaseClosedUnanswered,
        letter=number,
        asked_at=letter.sent_at if letter else now,
        due_at=letter.due_at if letter else now,
        closed_at=now,
        reason=reason,
    )


def get_submissions(request: GetSubmissions, work: Work) -> Submissions:
    """Return a case's submission versions, each with its changes from the previous version.

    Raises CaseNotFound.
    """
    case = VisibleCase.load(work, request.case_id)
    versions = submissions.list_versions(work.session, request.case_id)
    earlier: list[Submission | None] = [None, *versions]
    hidden = {case.row.roles.name(OWN_REFERENCE)} if may_be_foreign(case.row, work.actor) else set()
    return Submissions(
        items=[
            shown_to(
                work.actor, case.row.withheld, _submission_view(case.type, version, before, hidden)
            )
            for version, before in zip(versions, earlier, strict=False)
        ]
    )


def _submission_view(
    case_type: CaseType, version: Submission, before: Submission | None, hidden: set[str]
) -> SubmissionView:
    names = case_type.attachment_fields
    old_files = files_of(before.form, (), names) if before else {}
    files = files_of(version.form, version.beside, names)
    # Compare with visible answers only: a hidden field's answer is stored only in the version that
    # submitted it, so its absence from the next version is not a removal.
    shown_before = case_type.visible(before.form if before else {})
    changed = changed_fields(shown_before, version.form, case_type.fields, names) if before else []
    removed = [(each, old_files[each], "removed") for each in old_files if each not in files]
    added = [(each, files[each], "added") for each in files if each not in old_files]
    return SubmissionView(
        version=version.version,
        at=version.at,
        by=PersonRef(person_id=version.by_id, name=version.by_name),
        letter=version.letter,
        items=version.items,
        text=version.text,
        written_by=written_by(version.written_by, "text"),
        changes=[
            FieldChange(field=name, step=case_type.definition.step_of(name), before=old, after=new)
            for name, old, new in changed
            if name not in hidden
        ],
        files=[
            FileChange.model_validate({"document_id": each, "field": field, "change": change})
            for each, field, change in (*removed, *added)
        ],
    )


def get_deficiency_statistics(request: GetDeficiencyStatistics, work: Work) -> DeficiencyStatistics:
    """Count deficiency items by case type, form step and reason; the period includes both dates.

    A training utility returns no counts. Raises InvalidRequest for a period that ends before it
    begins or is longer than ten years.
    """
    until = request.until or local_day(work.now)
    since = request.since or until - YEAR
    if until < since or until - since > MAX_PERIOD:
        raise InvalidRequest(errors=[FieldError(field="until", code="bad_interval")])
    if identity.is_training_utility(work.session, work.actor.utility):
        return DeficiencyStatistics(
            since=since, until=until, training=True, cases_received=0, cases_asked=0, items=[]
        )
    period = (work.session, work.actor.utility, start_of_day(since), end_of_day(until))
    received, requested = statistics.received_and_requested(*period, request.type)
    return DeficiencyStatistics(
        since=since,
        until=until,
        training=False,
        cases_received=received,
        cases_asked=requested,
        items=statistics.reasons(*period, request.type),
    )

"""Sending and closing a locked case's deficiency letter, and validating its due date and items."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.contract.errors import DateInThePast, UnknownTarget
from services.cases.contract.events.deficiencies import InformationRequested
from services.cases.contract.types.deficiencies import MAX_ITEMS, MissingItem
from services.cases.contract.types.enums import Severity, Texts
from services.cases.domain.deadlines import (
    FAR_AHEAD,
    SHORT_NOTICE_WORKING_DAYS,
    answer_within,
    local_day,
)
from services.cases.model import Letter, LetterItem
from services.cases.store import documents, freezes, letters
from services.chassis.messages import FieldError, InvalidRequest, Question
from services.chassis.norway import end_of_day, working_days_between


def send(
    case: LockedCase,
    missing: Sequence[MissingItem],
    *,
    due_on: date | None,
    severity: Severity,
    document_ids: Sequence[str],
) -> tuple[Letter, list[LetterItem]]:
    """Send a numbered deficiency letter; "minor" pauses the processing clock and "major" resets it.

    The due date is postponed past any freeze window that blocks answers. Raises DateInThePast,
    UnknownTarget, DocumentNotReady and the errors of `LockedCase.apply`.
    """
    row, session, now = case.row, case.work.session, case.work.now
    case.ensure_open("request_information")
    asked_due_at = due_at(case, due_on)
    ensure_targets_exist(case, missing)
    close(case)
    letter = letters.add(session, row, severity, asked_due_at, now)
    set_due(case, letter, asked_due_at)
    items = letters.add_items(session, letter, missing, case.step_of)
    facts: dict[str, Any] = {
        "letter": letter.number,
        "items": len(items),
        "due_at": letter.due_at.isoformat(),
    }
    if enclosed := enclose(case, letter, document_ids):
        facts["document_ids"] = enclosed
    case.apply("request_information", outcome=severity, facts=facts)
    may_be_granted = row.deemed_at is not None and row.deemed_at <= case.work.now
    if severity == "major" and not may_be_granted:
        row.complete_at = None
    letters.delete_prepared(session, row.id)
    return letter, items


def enclose(case: LockedCase, letter: Letter, document_ids: Sequence[str]) -> list[str]:
    """Enclose uploaded files with a letter, and return the ids that it did not have already.

    Raises DocumentNotReady, and UnknownTarget for a file that is hidden from the firm.
    """
    new = [each for each in dict.fromkeys(document_ids) if each not in letter.document_ids]
    files = documents.mark_submitted(case.work, case.row.id, new)
    if any(file.shielded for file in files.values()):
        raise UnknownTarget(errors=[FieldError(field="document_ids", code="unknown_target")])
    letter.document_ids = [*letter.document_ids, *new]
    return new


def publish(case: LockedCase, letter: Letter, items: Sequence[LetterItem]) -> None:
    """Publish `InformationRequested` with the letter's current items."""
    case.emit(InformationRequested, **event_fields(case, letter, items))


def event_fields(case: LockedCase, letter: Letter, items: Sequence[LetterItem]) -> dict[str, Any]:
    """Return the content of a letter's event, without the names of files hidden from the firm."""
    files = documents.find(case.work.session, case.row.id, letter.document_ids)
    enclosed = [files[each] for each in letter.document_ids]
    return {
        **letter.facts(items),
        "about": _name_targets(case, items),
        "enclosures": [
            file.filename for file in enclosed if not file.shielded and file.state != "rejected"
        ],
    }


def _name_targets(case: LockedCase, items: Sequence[LetterItem]) -> dict[str, Texts]:
    """Return, by deficiency item id, the label of the field or file that the item refers to,
    omitting files hidden from the firm.
    """
    fields, session = case.type.fields, case.work.session
    files = documents.find(session, case.row.id, {each.target for each in items if each.target})
    names: dict[str, Texts] = {}
    for item in items:
        if item.target in fields:
            names[item.id] = fields[item.target].label
        elif item.target in files and not files[item.target].shielded:
            name = files[item.target].filename
            names[item.id] = {"nb": name, "nn": name, "en": name}
    return names


def ensure_valid_due_date(case: LockedCase, due_on: date | None) -> None:
    """Raise DateInThePast, and have the user confirm a due date that is very near or far ahead."""
    due_at(case, due_on)
    if due_on is None:
        return
    today = local_day(case.work.now)
    if due_on > today + FAR_AHEAD:
        code = "far_ahead"
    elif working_days_between(today, due_on) < SHORT_NOTICE_WORKING_DAYS:
        code = "short_notice"
    else:
        return
    case.work.checks.ask(Question(code, due_on, FieldError(field="due_on", code=code)))


def due_at(case: LockedCase, due_on: date | None) -> datetime:
    """Return the end of `due_on`, or the case type's default deadline. Raises DateInThePast."""
    if due_on is None:
        return answer_within(case.work.now, case.type.definition.answer_weeks)
    if due_on < local_day(case.work.now):
        raise DateInThePast(errors=[FieldError(field="due_on", code="date_in_the_past")])
    return end_of_day(due_on)


def move_due_date(case: LockedCase, due_on: date) -> Letter:
    """Set the open letter's due date, postponed past any freeze window. Raises DateInThePast."""
    letter = letters.get_open(case.work.session, case.row.id)
    letter.posting_delay = 0
    set_due(case, letter, due_at(case, due_on))
    return letter


def set_due(case: LockedCase, letter: Letter, asked: datetime, at: datetime | None = None) -> None:
    """Set a letter's deadline to `asked`, or to the later time `at`, and past any freeze window."""
    letter.asked_due_at = asked
    letter.due_at = freezes.move_out_of_freezes(case.work.session, case.row.utility, at or asked)
    case.update_turn()


def ensure_room(count: int) -> None:
    """Raise InvalidRequest if `count` open items are more than a letter can have."""
    if count > MAX_ITEMS:
        too_many = FieldError(field="missing", code="too_many_items", facts={"most": MAX_ITEMS})
        raise InvalidRequest(errors=[too_many])


def ensure_targets_exist(case: LockedCase, missing: Sequence[MissingItem]) -> None:
    """Require each item's target to be a form field or a case file. Raises UnknownTarget.

    The target is optional. A marked position must be in a file that the firm can see.
    """
    fields = case.type.fields
    others = {item.target for item in missing if item.target and item.target not in fields}
    marked = {item.mark.document_id for item in missing if item.mark}
    files = documents.find(case.work.session, case.row.id, others | marked)
    unseen = {each for each in marked if each not in files or files[each].shielded}
    wrong = [
        FieldError(field=f"missing.{position}.{name}", code="unknown_target")
        for position, item in enumerate(missing)
        for name, is_wrong in (
            ("target", item.target in others and item.target not in files),
            ("mark", item.mark is not None and item.mark.document_id in unseen),
        )
        if is_wrong
    ]
    if wrong:
        raise UnknownTarget(errors=wrong)


def close(case: LockedCase, *, accepted: bool = False) -> Letter | None:
    """Close the open deficiency letter, if any, and cancel its open items.

    Answered items become accepted if `accepted` is true, and otherwise stay answered.
    """
    letter = letters.find_open(case.work.session, case.row.id)
    if letter is None:
        return None
    for item in letters.list_items(case.work.session, letter):
        if item.state == "open":
            item.state = "cancelled"
        elif item.state == "answered" and accepted:
            item.state = "accepted"
    letter.closed_at = case.work.now
    return letter

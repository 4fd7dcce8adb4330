"""The deficiency letter of a case that is being changed: sent, given a day, and closed."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from services.cases.case.locked import LockedCase
from services.cases.contract.errors import DateInThePast, UnknownTarget
from services.cases.contract.events.deficiencies import InformationRequested
from services.cases.contract.types.deficiencies import MissingItem
from services.cases.contract.types.enums import Severity, Texts
from services.cases.domain.deadlines import FAR_AHEAD, SHORT_NOTICE, answer_within, local_day
from services.cases.model import Letter, LetterItem
from services.cases.store import documents, freezes, letters
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import end_of_day, working_days_between


def send(
    case: LockedCase, missing: Sequence[MissingItem], *, due_on: date | None, severity: Severity
) -> tuple[Letter, list[LetterItem]]:
    """One numbered letter; a minor gap pauses the clock, a major one restarts it.

    Its date moves out of a freeze of supplements. Raises what `apply` raises, DateInThePast,
    UnknownTarget.
    """
    row, session, now = case.row, case.work.session, case.work.now
    case.ensure_open("request_information")
    asked_due_at = due_at(case, due_on)
    ensure_targets_exist(case, missing)
    close(case)
    letter = letters.add(session, row, severity, asked_due_at, now)
    letter.due_at = freezes.move_out_of_freezes(session, row.utility, asked_due_at)
    items = letters.add_items(session, letter, missing, case.step_of)
    facts = {"letter": letter.number, "items": len(items), "due_at": letter.due_at.isoformat()}
    case.apply("request_information", outcome=severity, facts=facts)
    row.due_at = letter.due_at
    if severity == "major":
        row.complete_at = None
    letters.delete_prepared(session, row.id)
    return letter, items


def publish(case: LockedCase, letter: Letter, items: Sequence[LetterItem]) -> None:
    """Emit what the letter asks for now."""
    case.emit(InformationRequested, **letter.facts(items), about=_name_targets(case, items))


def _name_targets(case: LockedCase, items: Sequence[LetterItem]) -> dict[str, Texts]:
    """By the item's id; a file the firm does not see is not named."""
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


def ensure_day_to_answer(case: LockedCase, due_on: date | None, *, sure: bool) -> None:
    """Raises DateInThePast, and InvalidRequest for a day far ahead or near unless it is meant."""
    due_at(case, due_on)
    if due_on is None or sure:
        return
    today = local_day(case.work.now)
    if due_on > today + FAR_AHEAD:
        raise InvalidRequest(errors=[FieldError(field="due_on", code="far_ahead")])
    if working_days_between(today, due_on) < SHORT_NOTICE:
        raise InvalidRequest(errors=[FieldError(field="due_on", code="short_notice")])


def due_at(case: LockedCase, due_on: date | None) -> datetime:
    """The end of the chosen day, or of the time the type gives. Raises DateInThePast."""
    if due_on is None:
        return answer_within(case.work.now, case.type.definition.answer_weeks)
    if due_on < local_day(case.work.now):
        raise DateInThePast(errors=[FieldError(field="due_on", code="date_in_the_past")])
    return end_of_day(due_on)


def ensure_targets_exist(case: LockedCase, missing: Sequence[MissingItem]) -> None:
    """Each item is aimed at nothing, a field of the form, or a file, and a place that is marked
    is on a file the firm sees. Raises UnknownTarget.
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
    """Close the open letter, if there is one; its open items are cancelled, never deleted.

    Answered items are accepted when the caseworker is satisfied, and stay answered otherwise.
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

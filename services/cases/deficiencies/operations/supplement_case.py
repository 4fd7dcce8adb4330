"""Supplements (ettersending): a firm's answers to a deficiency letter, or unsolicited additions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from services.cases.case import on_behalf, records
from services.cases.case.locked import LockedCase
from services.cases.case.service_area import find_outside
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import violated_rules
from services.cases.contract.errors import AlreadyAnswered, EmptyAnswer, InvalidForm, UnknownItem
from services.cases.contract.events.deficiencies import SupplementSent
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer
from services.cases.deficiencies import other_changes, versions
from services.cases.domain.submissions import with_files
from services.cases.effects.references import refer_anew
from services.cases.model import LetterItem
from services.cases.store import clocks, documents, letters, submissions
from services.chassis.db.work import Work
from services.chassis.messages import FieldError


def supplement_case(request: SupplementCase, work: Work) -> CaseView:
    """Answer items of the open letter; the case waits on the firm until all are answered.

    Unsolicited material is added without affecting the clock. Raises CaseNotFound, RoleMissing,
    ActionNotOpen, IntakeFrozen, UnknownItem, EmptyAnswer, AlreadyAnswered, DocumentNotReady,
    NotYourPart, and InvalidForm for an invalid field value.
    """
    case = on_behalf.load(work, request)
    case.ensure_open("supplement")
    scans = request.registered.document_ids if request.registered else []
    if not (request.answers or request.text or request.document_ids or scans):
        raise EmptyAnswer(errors=[FieldError(field="text", code="required")])
    if request.values and not request.answers:
        raise EmptyAnswer(errors=[FieldError(field="answers", code="required")])
    if request.values:  # another firm on the case may change only what the letter asks about
        case.ensure_applicant()
    before = case.row.form
    files = [*(each for answer in request.answers for each in answer.document_ids)]
    files = list(dict.fromkeys([*files, *request.document_ids, *scans]))
    documents.mark_submitted(work, request.case_id, files)
    letter, answered, replaced, outcome = _answer_letter(case, request)
    replaced |= versions.apply(case, request, replaced)
    if case.row.form.get(case.type.case_field) not in (None, before.get(case.type.case_field)):
        refer_anew(case)
    _ensure_within_area(case, request, answered)
    _ensure_rules_hold(case, request, answered, before)
    facts: dict[str, Any] = {
        "letter": letter,
        "answers": len(request.answers),
        "documents": len(files),
        "document_ids": files,
        **({"text": request.text} if request.text else {}),
        **({"other_changes": len(request.values)} if request.values else {}),
    }
    case.apply("supplement", outcome=outcome, facts=facts)
    in_form = case.type.attachments(case.row.form)
    sent = submissions.add(
        work,
        case.row,
        letter=letter or None,
        items=[item.number for item in answered],
        answered={item.target: item.value for item in answered if item.value is not None},
        text=request.text,
        beside=[each for each in files if each not in in_form],
    )
    record = records.of_supplement(sent, case.type, answered, files)
    changed = other_changes.rows(case, before, request.values)
    record = record.model_copy(update={"rows": [*record.rows, *changed]})
    if request.registered:
        record = record.model_copy(update={"received_on": request.registered.received_on})
    case.emit(
        SupplementSent,
        letter=letter,
        complete=outcome == "complete",
        document_ids=files,
        replaced=replaced,
        sender=work.actor.firm_name,
        record=record,
    )
    return case.view()


def _ensure_within_area(case: LockedCase, request: SupplementCase, items: list[LetterItem]) -> None:
    """Raise InvalidForm if the reply gives a property that the utility does not serve."""
    name = case.type.property_field
    asking = {item.id for item in items if item.target == name}
    paths = [f"values.{name}"] if name in request.values else []
    paths += [
        f"answers.{position}.value"
        for position, answer in enumerate(request.answers)
        if answer.item_id in asking and answer.value is not None
    ]
    errors = [
        FieldError(field=f"{path}.{each.field.partition('.')[2]}", code=each.code, facts=each.facts)
        for path in paths
        for each in find_outside(case)
    ]
    if errors:
        raise InvalidForm(errors=errors)


def _ensure_rules_hold(
    case: LockedCase, request: SupplementCase, items: list[LetterItem], before: dict[str, Any]
) -> None:
    """Raise InvalidForm at each corrected field that takes part in a rule that the reply breaks."""
    rules, targets = case.type.definition.rules, {item.id: item.target for item in items}
    known = list(violated_rules(rules, before))
    errors = [
        FieldError(field=f"answers.{at}.value", code=f"rule_{rule.kind}", facts={"says": rule.says})
        for name, rule in violated_rules(rules, case.row.form)
        if (name, rule) not in known
        for at, answer in enumerate(request.answers)
        if answer.value is not None
        and targets[answer.item_id]
        in {rule.total, *rule.when, *(each.partition(".")[0] for each in rule.fields)}
    ]
    if errors:
        raise InvalidForm(errors=errors)


def _answer_letter(
    case: LockedCase, request: SupplementCase
) -> tuple[int, list[LetterItem], dict[str, str], str]:
    """Apply the firm's answers to the open deficiency letter.

    Returns the letter's number, the answered items, the replaced files and the transition outcome.
    Without answers, the number is 0 and the outcome is `free` (an unsolicited supplement).
    """
    answers = request.answers
    if not answers:
        return 0, [], {}, "free"
    letter = letters.find_open(case.work.session, case.row.id)
    items = letters.list_items(case.work.session, letter) if letter else []
    if letter:
        on_behalf.ensure_received_after(case, letter.sent_at, "received_before_letter")
    if letter and letter.unposted and case.row.deemed_at:  # only a sent letter restarts six weeks
        since = clocks.complete_before_wait(case.work.session, case.row)
        case.row.complete_at = case.row.complete_at or since
    by_id = {item.id: item for item in items if item.state in {"open", "answered"}}
    _ensure_not_answered_meanwhile(by_id, answers)
    form, replaced = dict(case.row.form), dict[str, str]()
    for position, answer in enumerate(answers):
        item = by_id.get(answer.item_id)
        if item is None:
            raise UnknownItem(errors=[_error(position, "item_id", "unknown_item")])
        if not answer.text and not answer.document_ids and answer.value is None:
            raise EmptyAnswer(errors=[_error(position, "text", "required")], item_id=item.id)
        if item.written_by != case.actor.firm_id:  # an answer and its value have one author
            item.value, item.written_by = None, case.actor.firm_id
        item.answer, item.document_ids = answer.text, list(answer.document_ids)
        item.state, item.answered_at = "answered", case.work.now
        before = {*case.type.attachments(form), item.target} - {"", *case.type.fields}
        form = _corrected(case.type, form, item, answer, position)
        if answer.value is not None:
            item.value = form[item.target]
        if answer.document_ids:
            gone = before - case.type.attachments(form).keys()
            replaced |= dict.fromkeys(gone, answer.document_ids[0])
    form = other_changes.apply(case.type, form, request.values)
    on_behalf.follow_client(case, form)
    case.set_form(case.type.visible(form))
    answered = [item for item in items if item.id in {answer.item_id for answer in answers}]
    outcome = "partial" if any(item.state == "open" for item in items) else "complete"
    return letter.number if letter else 0, answered, replaced, outcome


def _ensure_not_answered_meanwhile(
    by_id: Mapping[str, LetterItem], answers: Sequence[Answer]
) -> None:
    """Reject the whole request if a colleague has answered any of its items concurrently."""
    taken = [
        (position, by_id[answer.item_id].number)
        for position, answer in enumerate(answers)
        if answer.again is False
        and answer.item_id in by_id
        and by_id[answer.item_id].state == "answered"
    ]
    if taken:
        raise AlreadyAnswered(
            errors=[_error(position, "text", "answered_meanwhile") for position, _ in taken],
            numbers=[number for _, number in taken],
        )


def _corrected(
    case_type: CaseType, form: dict[str, Any], item: LetterItem, answer: Answer, position: int
) -> dict[str, Any]:
    """Return the form with an answer's files and corrected value applied to the field or file that
    its deficiency item refers to.
    """
    target, files = item.target, case_type.attachment_fields
    instead = item.code == "replace_document"
    form = dict(with_files(form, target, answer.document_ids, files, instead=instead))
    if answer.value is None:
        return form
    place = f"answers.{position}.value"
    if target not in case_type.fields or target in case_type.attachment_fields:
        raise InvalidForm(errors=[FieldError(field=place, code="unknown_field")])
    try:
        value = case_type.normalise({target: answer.value})
    except InvalidForm as invalid:
        errors = [
            error.model_copy(update={"field": error.field.replace(target, place, 1)})
            for error in invalid.errors
        ]
        raise InvalidForm(errors=errors) from None
    if value.get(target) is None:
        raise InvalidForm(errors=[FieldError(field=place, code="required")])
    return {**form, **value}


def _error(position: int, field: str, code: str) -> FieldError:
    return FieldError(field=f"answers.{position}.{field}", code=code)

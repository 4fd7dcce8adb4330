"""Conversion of submissions, messages and history entries to journal records."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import cast, get_args

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.receipt import format_answer
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.records import (
    CaseRecord,
    RecordSubject,
    ReminderSubject,
    StepSubject,
)
from services.cases.model import CaseHistory, CaseMessage, Duty, LetterItem, Submission
from services.chassis.i18n import LANGUAGES, show_date, show_number

Row = tuple[Texts, Texts]
RECORDED_ACTIONS = frozenset(get_args(RecordSubject)) - {
    "supplement",
    *get_args(StepSubject),
    *get_args(ReminderSubject),
}
"""Lifecycle actions whose history entry is a record. A supplement is built from its submission."""
COMPLETED_ON: Texts = {"nb": "Ferdig", "nn": "Ferdig", "en": "Completed"}


def row(label: Texts, value: str) -> Row:
    """Return a row whose value is the same in all languages."""
    return label, dict.fromkeys(LANGUAGES, value)


def with_firm(record: CaseRecord, firm_id: str, name: str) -> CaseRecord:
    """Return the record with its firm, unless it already names one."""
    if record.firm_id:
        return record
    return record.model_copy(update={"firm_id": firm_id, "firm_name": name})


def of_application(sent: Submission, case_type: CaseType, files: Mapping[str, str]) -> CaseRecord:
    """Return the first submission with its original answers. `files` maps ids to file names."""
    shown = case_type.visible(sent.form)
    return CaseRecord(
        source="application",
        subject="application",
        incoming=True,
        at=sent.at,
        by=sent.by_name,
        rows=[
            (
                field.label,
                {each: format_answer(field, shown[name], files, each) for each in LANGUAGES},
            )
            for name, field in case_type.fields.items()
            if name in shown
        ],
        document_ids=list(files),
    )


def of_supplement(
    sent: Submission, case_type: CaseType, items: Iterable[LetterItem], files: Sequence[str]
) -> CaseRecord:
    """Return a later submission with the deficiency items that it answers."""
    return CaseRecord(
        source=f"submission:{sent.version}",
        subject="answer" if sent.letter else "supplement",
        incoming=True,
        at=sent.at,
        by=sent.by_name,
        written_by=sent.written_by,
        letter=sent.letter,
        text=sent.text,
        rows=[row for item in items for row in (of_item(item), *_corrected_by(item, case_type))],
        document_ids=list(files),
    )


def of_item(item: LetterItem) -> Row:
    """Return a deficiency item and its answer."""
    asked = f"{item.number}. {item.text}"
    return dict.fromkeys(LANGUAGES, asked), dict.fromkeys(LANGUAGES, item.answer or "")


def _corrected_by(item: LetterItem, case_type: CaseType) -> list[Row]:
    """Return the corrected value as a row. A label inside the answer would count as quotable."""
    field = case_type.fields.get(item.target) if item.value is not None else None
    if field is None:
        return []
    return [(field.label, {x: format_answer(field, item.value, {}, x) for x in LANGUAGES})]


def of_message(message: CaseMessage) -> CaseRecord:
    return CaseRecord(
        source=f"message:{message.id}",
        subject="message",
        incoming=message.side == "firm",
        at=message.at,
        by=message.by_name,
        written_by=message.firm_id or "",
        firm_id=message.firm_id or "",
        firm_name=message.firm_name if message.firm_id else "",
        text=message.text,
        document_ids=message.document_ids,
    )


def of_step(
    step: CaseHistory,
    text: str = "",
    rows: Sequence[Row] = (),
    subject: RecordSubject | None = None,
) -> CaseRecord:
    """Return a history entry of `RECORDED_ACTIONS`, with details that the entry does not store."""
    facts = step.facts
    if not rows and "label" in facts:
        rows = [row(facts["label"], "")]
    if not rows and step.action == "return_documentation":
        rows = [row(label, "") for label in facts.get("items", ())]
    if "completed_on" in facts:
        day = date.fromisoformat(facts["completed_on"])
        rows = [*rows, (COMPLETED_ON, {each: show_date(day, each) for each in LANGUAGES})]
    return CaseRecord(
        source=f"step:{step.sequence}",
        subject=subject or cast(RecordSubject, step.action),
        incoming=step.is_applicants or step.by_audience == "public",
        at=step.at,
        received_on=facts.get("received_on"),
        from_other_party=facts.get("other_party", False),
        facts=[("appeal_body", facts["appeal_body"])] if "appeal_body" in facts else [],
        by="" if step.by_audience == "system" else step.by_name,
        written_by=step.written_by,
        letter=facts.get("letter"),
        text=text or facts.get("reason") or "",
        rows=list(rows),
        document_ids=facts.get("document_ids", []),
    )


def answer_of(duty: Duty) -> str:
    """Return the text and any number with which the firm fulfilled an obligation."""
    if duty.number is None:
        return duty.text
    label = f"{duty.terms.number['nb']}: " if duty.terms.number else ""
    return f"{label}{show_number(duty.number, 'nb')}\n{duty.text}"

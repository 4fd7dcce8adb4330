"""Composition of applications, answers, messages and outcomes as journal documents."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.life import CaseReceived
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.records import CaseRecord, RecordSubject
from services.chassis.clock import OSLO
from services.chassis.i18n import LANGUAGES, BoundTexts, Language, show_date, show_datetime
from services.chassis.norway import postal_lines
from services.documents.contract.types import RecordKind
from services.documents.letters import bodies
from services.documents.letters.letter import catalogue, letterhead_fields
from services.documents.letters.typesetting import LAYOUT

JOURNAL_LANGUAGE: Language = "nb"
"""The language of titles in the journal. The PDF is in the firm's language."""
_FORMAL = ("announce_reversal", "reverse_decision", "overturn_decision", "reject_appeal")
"""The records that are letters to a firm too, since the law says what they must contain."""
_CODES = ("ground", "notice_omitted")
"""The facts that choose a sentence of the letter."""
_KINDS: dict[RecordSubject, RecordKind] = {
    "application": "application",
    "answer": "answer",
    "supplement": "answer",
    "deliver_completion": "answer",
    "answer_duty": "answer",
    "message": "message",
    "appeal": "appeal",
    "time_requested": "answer",
    "owner_confirmed": "answer",
    "owner_objected": "answer",
    "owner_signed": "answer",
}


@dataclass(frozen=True)
class ComposedRecord:
    """A record, ready to be entered in the journal."""

    kind: RecordKind
    title: str
    filename: str
    correspondent: str
    sheet: dict[str, Any]
    """The layout's input, which fully determines the PDF."""


def application_of(event: CaseReceived, registered_at: datetime) -> CaseRecord:
    """Return the application of a case that has just been received."""
    is_registered = event.applicant.is_person
    return CaseRecord(
        source="application",
        subject="application",
        incoming=True,
        at=registered_at,
        received_on=event.received_at.astimezone(OSLO).date() if is_registered else None,
        by=event.contact.name if event.contact and not is_registered else "",
        rows=[
            (label, event.translations.get(at) or dict.fromkeys(LANGUAGES, value))
            for at, (label, value) in enumerate(event.summary)
        ],
        document_ids=event.document_ids or [],
        persons=event.persons,
    )


def compose(
    record: CaseRecord,
    case: CaseEvent,
    language: Language,
    utility: str,
    letterhead: dict[str, str] | None = None,
) -> ComposedRecord:
    """Compose a record deterministically. `utility` is the utility's name."""
    texts = catalogue().bound(language)
    firm = record.firm_name or case.applicant.name
    if record.from_other_party and record.incoming:
        firm = catalogue().text("record.other_party", JOURNAL_LANGUAGE)
    if record.subject in ("owner_confirmed", "owner_objected"):
        firm = catalogue().text("record.owner", JOURNAL_LANGUAGE)
    sender, recipient = (firm, utility) if record.incoming else (utility, firm)
    if record.internal:
        recipient = utility
    title, local = _title(record, case, texts), record.at.astimezone(OSLO)
    is_registered = case.applicant.is_person or record.received_on is not None
    kind = _kind(record)
    is_to_applicant = kind == "outcome" and recipient == case.applicant.name
    references = {
        "common.number": case.number,
        "common.reference": is_to_applicant and not case.has_withheld and case.own_reference,
        "common.date": show_datetime(record.at, language),
        "record.received": record.received_on and show_date(record.received_on, language),
        "common.type": _translate(case.type_title, language),
        "common.place": "; ".join(case.properties) or case.place,
    }
    sheet = {
        "layout": LAYOUT,
        "timestamp": int(record.at.timestamp()),
        "language": language,
        "title": title,
        "sender": sender,
        "date": [local.year, local.month, local.day],
        "recipient": [recipient],
        "references": [[texts(label), value] for label, value in references.items() if value]
        + [
            [texts(f"record.fact.{name}"), _translate(value, language)]
            for name, value in record.facts
            if name not in _CODES
        ],
        "body": _body(record, texts),
        "greeting": [texts("record.registered_by"), record.by or utility]
        if record.received_on
        else [texts("record.sent_by"), record.by, sender],
        "unsigned": texts("record.registered" if is_registered else "record.generated"),
        "footer": " · ".join(filter(None, (utility, case.number))),
        "questions": [],
        "page": texts("common.page"),
        "of": texts("common.of"),
    }
    if record.incoming and record.written_by:
        sheet["written_by"] = record.written_by
    if is_letter(record, case) or _is_formal(record):
        sheet |= _as_letter(record, case, texts, utility) | letterhead_fields(letterhead)
    name = f"{texts(f'record.filename.{kind}')} {case.number or ''}".rstrip()
    journal_title = _title(record, case, catalogue().bound(JOURNAL_LANGUAGE))
    return ComposedRecord(kind, journal_title, f"{name}.pdf", firm, sheet)


def is_letter(record: CaseRecord, case: CaseEvent) -> bool:
    """Return whether the record is posted: it tells a person what a firm would get by e-mail."""
    has_text = catalogue().has(f"by_post.record.{record.subject}") or record.subject == "message"
    return has_text and case.applicant.is_person and not record.incoming


def promised_until(record: CaseRecord) -> date | None:
    """Return the deadline that the record states, unless that had passed when it was written."""
    return (
        record.until if record.until and record.until >= record.at.astimezone(OSLO).date() else None
    )


def _is_formal(record: CaseRecord) -> bool:
    return record.subject in _FORMAL and not record.from_other_party


def _as_letter(
    record: CaseRecord, case: CaseEvent, texts: BoundTexts, utility: str
) -> dict[str, Any]:
    """Return the parts of the sheet that make a record a letter, which explains itself."""
    body, language = _body(record, texts), texts.language
    if record.subject != "message":
        day = _translate(dict(record.facts).get("until", {}), language)
        is_late = record.until and not promised_until(record)
        variant = "other_party" if record.from_other_party else "late" if is_late else "record"
        key = f"by_post.{variant}.{record.subject}"
        key = key if catalogue().has(key) else f"by_post.record.{record.subject}"
        body.insert(0, bodies.paragraph(texts(key, day=day)))
    if _is_formal(record):
        codes = [f"{x}.{code[JOURNAL_LANGUAGE]}" for x, code in record.facts if x in _CODES]
        body += [bodies.paragraph(texts(f"formal.{each}")) for each in (*codes, record.subject)]
    references = {
        "common.number": case.number,
        "common.date": show_date(record.at, language),
        "common.type": _translate(case.type_title, language),
        "common.place": "; ".join(case.properties) or case.place,
    }
    facts = {name: _translate(value, language) for name, value in record.facts}
    references |= {f"record.fact.{name}": facts.get(name, "") for name in ("to", "appeal_body")}
    return {
        "by_post": case.applicant.is_person,
        "recipient": [case.applicant.name, *postal_lines(case.applicant.postal_address)],
        "references": [[texts(label), value] for label, value in references.items() if value],
        "body": body,
        "greeting": [texts("common.greeting"), record.by, utility],
        "unsigned": texts("common.unsigned"),
    }


def _kind(record: CaseRecord) -> RecordKind:
    if record.internal:
        return "internal"
    return "order" if record.subject.startswith("order_") else _KINDS.get(record.subject, "outcome")


def _title(record: CaseRecord, case: CaseEvent, texts: BoundTexts) -> str:
    """Return a title without names or user-written text, since the journal can be public."""
    subject: str = record.subject
    if subject == "message":
        subject = "message_in" if record.incoming else "message_out"
        subject = "message_by_post" if case.applicant.is_person else subject
    case_type = _translate(case.type_title, texts.language)
    order = _translate(dict(record.facts).get("order", {}), texts.language)
    values = {"type": case_type, "letter": record.letter or "", "order": order}
    return texts(f"record.title.{subject}", **values).strip()


def _body(record: CaseRecord, texts: BoundTexts) -> list[bodies.Block]:
    body = bodies.paragraphs(record.text)
    if record.subject == "owner_confirmed":
        body.append(bodies.paragraph(texts("record.authority")))
    if "via" in dict(record.facts):
        body.append(bodies.note(texts("record.link_proves")))
    if record.rows:
        rows = [[_translate(cell, texts.language) for cell in row] for row in record.rows]
        # Other records have long labels, which a term list cannot break across pages.
        body.append(bodies.answer_list(rows, texts) | {"terms": record.subject == "application"})
    if record.document_ids:
        body.append(bodies.note(texts("record.enclosures", count=len(record.document_ids))))
    return body


def _translate(texts: Texts, language: Language) -> str:
    return texts.get(language) or texts.get(JOURNAL_LANGUAGE, "")

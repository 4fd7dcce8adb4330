"""Composition of applications, answers, messages and outcomes as journal documents."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.life import CaseReceived
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.records import CaseRecord, RecordSubject
from services.chassis.clock import OSLO
from services.chassis.i18n import LANGUAGES, BoundTexts, Language, show_datetime
from services.documents.contract.types import RecordKind
from services.documents.letters import bodies
from services.documents.letters.letter import catalogue
from services.documents.letters.typesetting import LAYOUT

JOURNAL_LANGUAGE: Language = "nb"
"""The language of titles in the journal. The PDF is in the firm's language."""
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


def application_of(event: CaseReceived) -> CaseRecord:
    """Return the application of a case that has just been received."""
    return CaseRecord(
        source="application",
        subject="application",
        incoming=True,
        at=event.received_at,
        by=event.contact.name if event.contact else "",
        rows=[
            (label, event.translations.get(at) or dict.fromkeys(LANGUAGES, value))
            for at, (label, value) in enumerate(event.summary)
        ],
        document_ids=event.document_ids or [],
    )


def compose(
    record: CaseRecord, case: CaseEvent, language: Language, utility: str
) -> ComposedRecord:
    """Compose a record deterministically. `utility` is the utility's name."""
    texts = catalogue().bound(language)
    firm = record.firm_name or case.correspondent
    if record.subject in ("owner_confirmed", "owner_objected"):
        firm = catalogue().text("record.owner", JOURNAL_LANGUAGE)
    sender, recipient = (firm, utility) if record.incoming else (utility, firm)
    if record.internal:
        recipient = utility
    title, local = _title(record, case, texts), record.at.astimezone(OSLO)
    references = {
        "common.number": case.number,
        "common.date": show_datetime(record.at, language),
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
        ],
        "body": _body(record, texts),
        "greeting": [texts("record.sent_by"), record.by, sender],
        "unsigned": texts("record.registered" if case.addressee else "record.generated"),
        "footer": " · ".join(filter(None, (utility, case.number))),
        "questions": [],
        "page": texts("common.page"),
        "of": texts("common.of"),
    }
    kind = _kind(record)
    name = f"{texts(f'record.filename.{kind}')} {case.number or ''}".rstrip()
    journal_title = _title(record, case, catalogue().bound(JOURNAL_LANGUAGE))
    return ComposedRecord(kind, journal_title, f"{name}.pdf", firm, sheet)


def _kind(record: CaseRecord) -> RecordKind:
    if record.internal:
        return "internal"
    return "order" if record.subject.startswith("order_") else _KINDS.get(record.subject, "outcome")


def _title(record: CaseRecord, case: CaseEvent, texts: BoundTexts) -> str:
    """Return a title without names or user-written text, since the journal can be public."""
    subject: str = record.subject
    if subject == "message":
        subject = "message_in" if record.incoming else "message_out"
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

"""The letter that answers an access request."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.chassis.clock import OSLO
from services.chassis.i18n import BoundTexts, as_language, show_date
from services.documents.catalogue import legal_bases
from services.documents.contract.access_requests import (
    AccessRequestView,
    Disclosure,
    RequestedDocumentView,
)
from services.documents.letters import bodies
from services.documents.letters.bodies import Block
from services.documents.letters.letter import catalogue, letterhead_fields
from services.documents.letters.typesetting import LAYOUT

SECTIONS: tuple[Disclosure, ...] = ("released", "redacted", "withheld")


def compose_answer(
    request: AccessRequestView,
    note: str,
    *,
    sender: str,
    signed_by: str,
    at: datetime,
    letterhead: dict[str, str] | None = None,
) -> dict[str, Any]:
    """Return the letter's layout input. A document appears only by number, date and `title`."""
    texts = catalogue().bound(as_language(request.language))
    local = at.astimezone(OSLO)
    return {
        "layout": LAYOUT,
        "timestamp": int(at.timestamp()),
        "language": texts.language,
        "title": texts("access.title"),
        "sender": sender,
        **letterhead_fields(letterhead),
        "date": [local.year, local.month, local.day],
        "recipient": [
            request.requester or texts("access.anonymous"),
            *request.contact.splitlines(),
        ],
        "references": [
            [texts("access.reference"), request.reference],
            [texts("common.date"), show_date(at, texts.language)],
        ],
        "body": _body(request, note, texts),
        "greeting": [texts("common.greeting"), signed_by, sender],
        "unsigned": texts("common.unsigned"),
        "footer": " · ".join(filter(None, (sender, request.reference))),
        "questions": [],
        "page": texts("common.page"),
        "of": texts("common.of"),
    }


def _body(request: AccessRequestView, note: str, texts: BoundTexts) -> list[Block]:
    law = "party" if request.is_party else "public"
    received = show_date(request.received_on, texts.language)
    outcome = _outcome(request.documents)
    body = [
        bodies.paragraph(texts("access.received", day=received)),
        *bodies.paragraphs(f"«{request.subject}»"),
        bodies.paragraph(texts(f"access.law.{law}")),
        bodies.key_line(texts(f"access.outcome.{outcome}")),
    ]
    for disclosure in SECTIONS:
        rows = [_row(each, texts) for each in request.documents if each.disclosure == disclosure]
        if rows:
            columns = texts("contents.number"), texts("contents.name")
            body.append(bodies.heading(texts(f"access.heading.{disclosure}")))
            body.append(bodies.table(columns, rows, narrow=True))
    if note:
        body += [bodies.heading(texts("access.note")), *bodies.paragraphs(note)]
    rights = [
        texts(f"access.appeal.{law}"),
        texts("access.appeal_how", reference=request.reference),
        texts("access.reasons"),
    ]
    return [*body, bodies.framed(texts("access.rights"), rights)]


def _outcome(documents: Sequence[RequestedDocumentView]) -> str:
    decided = {each.disclosure for each in documents}
    if not decided:
        return "none"
    if decided == {"released"}:
        return "full"
    return "refused" if decided == {"withheld"} else "partial"


def _row(document: RequestedDocumentView, texts: BoundTexts) -> tuple[str, str]:
    lines = [f"{document.title} ({show_date(document.dated_on, texts.language)})"]
    if document.basis:
        ground = legal_bases.title(document.basis, texts.language)
        lines.append(texts("access.basis", citation=document.legal_basis, ground=ground))
    return f"{document.case_number}-{document.journal_number}", "\n".join(lines)

"""The cover sheet, which gives an address to a file, a copy or a letter with an old address."""

from __future__ import annotations

from typing import Any

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.chassis.norway import postal_lines
from services.documents.letters import bodies
from services.documents.letters.letter import catalogue, letterhead_fields
from services.documents.letters.records import JOURNAL_LANGUAGE
from services.documents.letters.typesetting import LAYOUT
from services.documents.model import CaseAccess, Document, Utility
from services.documents.store import letters


def is_needed(work: Work, row: Document, case: CaseAccess) -> bool:
    """Return whether the document's first page lacks the present name and address."""
    if row.upload_id or row.letter == "appeal":
        return True
    content = letters.get_content(work.session, row)
    if person := content.get("addressee"):
        return [person["name"], *postal_lines(person["address"])] != _recipient(case)
    return bool(content.get("recipient") != _recipient(case))


def compose(work: Work, row: Document, case: CaseAccess) -> dict[str, Any]:
    """Return the cover's layout input."""
    texts, local = catalogue().bound(JOURNAL_LANGUAGE), work.now.astimezone(OSLO)
    utility = work.session.get_one(Utility, row.utility)
    return {
        "layout": LAYOUT,
        "timestamp": int(work.now.timestamp()),
        "language": JOURNAL_LANGUAGE,
        "title": texts("by_post.cover.title"),
        "sender": utility.name,
        **letterhead_fields(utility.letterhead),
        "by_post": True,
        "date": [local.year, local.month, local.day],
        "recipient": _recipient(case),
        "references": [[texts("common.number"), case.number]],
        "body": [bodies.paragraph(texts("by_post.cover.enclosed", title=row.title))],
        "greeting": [texts("common.greeting"), utility.name],
        "unsigned": "",
        "footer": f"{utility.name} · {case.number}",
        "questions": [],
        "page": texts("common.page"),
        "of": texts("common.of"),
    }


def _recipient(case: CaseAccess) -> list[str]:
    return [case.private_party or "", *postal_lines(case.postal_address or "")]

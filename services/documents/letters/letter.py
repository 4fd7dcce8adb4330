"""Composition of letter data and translations into a sheet, the JSON input of a Typst layout."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property, lru_cache
from typing import Any

from services.chassis.clock import OSLO
from services.chassis.i18n import BoundTexts, Catalogue, Language, show_date
from services.chassis.norway import format_orgnr, postal_lines, show_phone
from services.documents.contract.types import LetterKind
from services.documents.letters import bodies, completion_body
from services.documents.letters.bodies import Block
from services.documents.letters.content import (
    AppealContent,
    CompletionContent,
    DecisionContent,
    DeficiencyContent,
    LetterContent,
)
from services.documents.letters.typesetting import LAYOUT, typeset
from services.documents.letters.wording import TEXTS, WordedTexts

BODIES: dict[LetterKind, Callable[[Any, BoundTexts], list[Block]]] = {
    "receipt": bodies.receipt,
    "deficiency": bodies.deficiency,
    "interim": bodies.interim,
    "decision": bodies.decision,
    "appeal": bodies.appeal,
    "acceptance": bodies.acceptance,
    "statement": bodies.statement,
    "advance_notice": bodies.advance_notice,
    "repair_order": bodies.repair_order,
    "closing": bodies.closing,
    "completion": completion_body.completion,
    "firm_decision": bodies.firm_decision,
}


@lru_cache(maxsize=1)
def catalogue() -> Catalogue:
    """Load and cache the letters' translations."""
    return Catalogue.load([TEXTS])


@dataclass(frozen=True)
class Letter:
    """A composed letter, ready to be entered in the journal."""

    kind: LetterKind
    document_kind: str
    title: str
    filename: str
    sheet: dict[str, Any]
    """The layout's input: all text, the date and the layout version.

    It fully determines the PDF.
    """
    replaces: bool = False
    """Whether this letter supersedes the case's latest letter of the same kind."""
    names_person: bool = False
    """Whether the case is a person's. The letter names them, even if it goes to the appeal body."""
    promised_until: date | None = None

    @cached_property
    def pdf(self) -> bytes:
        """The letter's PDF, rendered on first access."""
        return typeset(self.sheet)


def compose(
    content: LetterContent,
    language: Language,
    sender: str,
    wording: object = None,
    letterhead: Mapping[str, str] | None = None,
) -> Letter:
    """Compose a letter deterministically from its data.

    `sender` is the utility's name, and `wording` its stored texts for this kind and language.
    """
    texts = WordedTexts(catalogue(), language, content, sender, wording)
    title = texts(content.title_key)
    if isinstance(content, DecisionContent) and content.corrected:
        title = texts("decision.corrected_title", title=title)
    local = content.dated.astimezone(OSLO)
    sheet = {
        "layout": LAYOUT,
        "timestamp": int(content.dated.timestamp()),
        "language": language,
        "title": title,
        "sender": sender,
        **letterhead_fields(letterhead),
        "by_post": content.addressee is not None and not isinstance(content, AppealContent),
        "date": [local.year, local.month, local.day],
        "recipient": _recipient(content, texts),
        "references": _references(content, texts),
        "body": BODIES[content.kind](content, texts),
        "greeting": [texts("common.greeting"), content.signature, sender],
        "unsigned": texts("common.unsigned"),
        "footer": " · ".join(filter(None, (sender, content.number))),
        "questions": _questions(content, texts, letterhead),
        "page": texts("common.page"),
        "of": texts("common.of"),
    }
    name = f"{_name(content, texts)} {content.number}".rstrip()
    is_persons = content.addressee is not None
    return Letter(
        content.kind,
        content.document_kind,
        title,
        f"{name}.pdf",
        sheet,
        content.replaces,
        is_persons,
        content.promised_until,
    )


def letterhead_fields(letterhead: Mapping[str, str] | None) -> dict[str, Any]:
    """Return the fields of a sheet that have the utility's address, colour and logo."""
    brand = {
        name: value for name, value in (letterhead or {}).items() if name in ("colour", "logo")
    }
    return {"letterhead": letterhead_lines(letterhead), **brand}


def letterhead_lines(letterhead: Mapping[str, str] | None) -> list[str]:
    """Return the utility's postal address on one line, and its phone and e-mail on another."""
    if not letterhead or "phone" not in letterhead:
        return []
    ways = _format(show_phone, letterhead["phone"]), letterhead["email"]
    return [", ".join(letterhead["postal_address"].splitlines()), " · ".join(ways)]


def marked_as_preview(sheet: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of a letter's layout input with a "not sent" notice in the footer."""
    not_sent = catalogue().text("common.not_sent", sheet["language"])
    return {**sheet, "footer": f"{sheet['footer']} · {not_sent}"}


def _name(content: LetterContent, texts: BoundTexts) -> str:
    name = texts(f"{content.kind}.filename")
    if isinstance(content, DeficiencyContent) and content.letter > 1:
        return f"{name} {content.letter}"
    return name


def _recipient(content: LetterContent, texts: BoundTexts) -> list[str]:
    if isinstance(content, AppealContent):
        return [content.body[texts.language] if content.body else texts("appeal.recipient")]
    if isinstance(content, CompletionContent) and content.client and not content.addressee:
        return [each for each in (content.client.name, content.client.address) if each]
    return _firm(content, texts)


def _firm(content: LetterContent, texts: BoundTexts) -> list[str]:
    if to := content.addressee:
        return [to.name, *postal_lines(to.address)]
    orgnr = texts("common.orgnr", orgnr=_format(format_orgnr, content.firm.orgnr))
    attention = [texts("common.attention", name=content.attention)] if content.attention else []
    return [content.firm.name, *attention, orgnr]


def _format(show: Callable[[str], str], number: str) -> str:
    """Format a number for display.

    A malformed one is returned unchanged so as not to block the letter.
    """
    try:
        return show(number)
    except ValueError:
        return number


def _references(content: LetterContent, texts: BoundTexts) -> list[list[str]]:
    is_to_others = _recipient(content, texts) != _firm(content, texts)
    rows = {
        "number": content.number,
        "firms_reference" if is_to_others else "reference": content.own_reference,
        "date": show_date(content.dated, texts.language),
        "type": content.type_title.get(texts.language, ""),
        "client": _client(content, texts),
        "place": content.place,
        "title": content.title,
        "handled_by": content.handled_by,
        "copy": ", ".join(_firm(content, texts)) if isinstance(content, AppealContent) else "",
    }
    return [[texts(f"common.{name}"), value] for name, value in rows.items() if value]


def _client(content: LetterContent, texts: BoundTexts) -> str:
    """Return the client's name, with its organisation number if it has one."""
    client = content.client
    if client is None or not client.orgnr:
        return client.name if client else ""
    orgnr = texts("common.orgnr", orgnr=_format(format_orgnr, client.orgnr))
    return f"{client.name}, {orgnr}"


def _questions(
    content: LetterContent, texts: BoundTexts, letterhead: Mapping[str, str] | None
) -> list[str]:
    """Return whom to ask about the case: its zone if that can be reached, or else the utility."""
    zone, contact = content.contact, letterhead_lines(letterhead)[1:]
    if zone and (zone.email or zone.phone):
        contact = [
            " · ".join(filter(None, (zone.name, zone.email, _format(show_phone, zone.phone))))
        ]
    if not contact or not content.number:
        return []
    return [texts("common.questions"), *contact, texts("common.quote", number=content.number)]

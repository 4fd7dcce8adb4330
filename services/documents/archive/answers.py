"""Parsing of the archive's replies, which are untrusted."""

from __future__ import annotations

from typing import Literal
from xml.etree.ElementTree import Element

from pydantic import BaseModel

from services.documents.archive import untrusted_xml
from services.documents.archive.port import Reply
from services.documents.contract.archive import HandoverCause

MAX_BYTES = 1024 * 1024
MAX_DETAIL = 1000
_ERRORS: dict[str, HandoverCause] = {
    "ugyldigforespoersel": "invalid",
    "ikkefunnet": "not_found",
    "serverfeil": "server_error",
}
"""Causes by a segment of the message type. KS's own list misspells the prefix of one type."""
_FAILED_PARTS: dict[str, HandoverCause] = {
    "mappeFeilet": "folder_failed",
    "registreringFeilet": "entry_failed",
}


class Answer(BaseModel):
    """What a reply says about a message."""

    kind: Literal["acknowledged", "receipt", "error", "expired"]
    cause: HandoverCause | None = None
    detail: str = ""
    has_entry: bool = False
    """Whether a receipt describes an entry. The receipt for an update has no content."""
    case_year: int | None = None
    case_sequence: int | None = None
    entry_number: int | None = None


def read_answer(reply: Reply) -> Answer | None:
    """Interpret a reply, or return None if its type is unknown. Never raises for bad content."""
    segments = reply.type.lower().split(".")
    if "tidsavbrudd" in segments:
        return Answer(kind="expired")
    if "mottatt" in segments:
        return Answer(kind="acknowledged")
    for segment, cause in _ERRORS.items():
        if segment in segments:
            return Answer(kind="error", cause=cause, detail=_error_text(_parse(reply.xml)))
    return _read_receipt(_parse(reply.xml)) if segments[-1] == "kvittering" else None


def printable(text: str) -> str:
    """Return another system's text as one line of limited length that PostgreSQL can store."""
    kept = "".join(each if each.isprintable() else " " for each in text[: 4 * MAX_DETAIL])
    return " ".join(kept.split())[:MAX_DETAIL]


def _read_receipt(root: Element | None) -> Answer:
    if root is None:
        return Answer(kind="receipt")
    answer = Answer(
        kind="receipt",
        has_entry=root.find("{*}registreringKvittering") is not None,
        case_year=_number(root, "{*}mappeKvittering/{*}saksaar"),
        case_sequence=_number(root, "{*}mappeKvittering/{*}sakssekvensnummer"),
        entry_number=_number(root, "{*}registreringKvittering/{*}journalpostnummer"),
    )
    for name, cause in _FAILED_PARTS.items():
        if (failure := root.find(f"{{*}}{name}")) is not None:
            failed = {"kind": "error", "cause": cause, "detail": _error_text(failure)}
            return answer.model_copy(update=failed)
    return answer


def _parse(xml: bytes | None) -> Element | None:
    return untrusted_xml.parse(xml) if xml and len(xml) <= MAX_BYTES else None


def _error_text(error: Element | None) -> str:
    if error is None:
        return ""
    text, id = (error.findtext(name, "").strip() for name in ("{*}feilmelding", "{*}feilId"))
    return printable(f"{text} ({id})" if id else text)


def _number(root: Element, path: str) -> int | None:
    text = root.findtext(path, "").strip()
    return int(text) if text.isascii() and text.isdecimal() and len(text) <= 9 else None

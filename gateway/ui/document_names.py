"""Display names and download file names of documents."""

from __future__ import annotations

import re
from pathlib import PurePath

from gateway.platform.texts import texts
from services.chassis.i18n import Language
from services.chassis.text import clean_line
from services.documents.contract.types import DocumentView

LONGEST_NAME = 100
MAX_STEM_BYTES = 200
MAX_SUFFIX = 10
"""Maximum extension length. With a duplicate counter, a name stays within Linux's 255 bytes."""
_NOT_IN_NAMES = re.compile(r'[\\/:*?"<>|\x00-\x1f]+')
"""Characters that at least one operating system forbids in file names."""


def name_of(document: DocumentView, language: Language) -> str:
    """Return a document's display name: its title, translated if the portal chose it.

    Titles are stored in bokmål.
    """
    if document.record and language == "en":
        return texts().text(f"document_record.{document.record}", language)
    key = f"document_kind.{document.kind}"
    if document.letter or document.direction != "incoming" or not texts().has(key):
        return document.title or document.filename
    default_titles = (
        "",
        texts().text(key, "nb"),
        document.filename,
        PurePath(document.filename).stem,
    )
    return texts().text(key, language) if document.title in default_titles else document.title


def file_name_of(document: DocumentView, number: int, language: Language) -> str:
    """Return a name like `003 2026-12-23 Situasjonsplan (plan rev B).pdf`, in journal order.

    The name is legal on Windows, macOS and Linux. The leading number rules out Windows' reserved
    names, and the shielding mark comes before the title so that it is never truncated.
    """
    name, file = name_of(document, language), PurePath(document.filename)
    title = (
        name if file.stem in name or document.letter or document.record else f"{name} ({file.stem})"
    )
    mark = texts().text("bundle.mark", language) if document.shielding else ""
    mark += f" {texts().text('bundle.replaced', language)}" if document.replaced_by else ""
    return portable_name(f"{number:03d} {document.dated_on} {mark} {title}", file.suffix)


def portable_name(stem: str, suffix: str) -> str:
    """Return a file name without forbidden characters, short enough for any file system."""
    stem = _legal(stem)[:LONGEST_NAME]
    stem = stem.encode()[:MAX_STEM_BYTES].decode(errors="ignore").strip()
    return (stem + _legal(suffix.lower())[:MAX_SUFFIX]).rstrip(". ")


def _legal(text: str) -> str:
    return clean_line(_NOT_IN_NAMES.sub(" ", text))

"""Texts that the system generates for deficiency letters."""

from __future__ import annotations

from functools import cache
from typing import Any

from services.cases.catalogue.files import HERE, read_mapping
from services.cases.contract.types.enums import Texts
from services.chassis.i18n import Language


def replace_document(filename: str, reason: str, language: Language) -> str:
    """Return the text that asks for a rejected file to be replaced; an unknown reason gets a
    generic text.
    """
    reasons = _texts()["reasons"]
    why: str = reasons.get(reason, reasons["other"])[language]
    requested: str = _texts()["replace_document"][language]
    return requested.replace("{reason}", why).replace("{filename}", filename)


def correction_request(label: Texts, language: Language, *, is_file: bool) -> str:
    """Return the text that asks for a corrected answer, or a new file, for a form field."""
    requested: str = _texts()["replace_attachment" if is_file else "correct_answer"][language]
    return requested.replace("{question}", label[language])


def not_stated(language: Language) -> str:
    """Return the text that replaces a placeholder for which the case has no value."""
    text: str = _texts()["not_stated"][language]
    return text


@cache
def _texts() -> dict[str, Any]:
    return read_mapping(HERE / "letter_texts.yaml")

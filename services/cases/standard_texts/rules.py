"""Validation of standard texts."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import get_args

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.text_errors import LegalBasisNeeded
from services.cases.contract.types.standard_texts import ANSWER_PREFIX, Placeholder, StandardText
from services.cases.domain import placeholders
from services.chassis.messages import FieldError, InvalidRequest

MAX_NAME_SHOWN = 60


def ensure_valid(text: StandardText, case_types: Mapping[str, CaseType]) -> None:
    """Raise InvalidRequest, naming each unknown case type, field and placeholder of the text.

    The target must be a field of at least one of the text's case types. A quoted answer must be a
    field of all of them, and not a file.
    """
    errors = [
        _unknown("types", "unknown_type", code) for code in text.types if code not in case_types
    ]
    offering = [each for code, each in case_types.items() if code in text.types or not text.types]
    if text.target and not any(text.target in each.fields for each in offering):
        errors.append(_unknown("target", "unknown_question", text.target))
    errors += _placeholder_errors(text, offering)
    if errors:
        raise InvalidRequest(errors=errors)


def _placeholder_errors(text: StandardText, offering: list[CaseType]) -> Iterator[FieldError]:
    for language, wording in text.text.items():
        for name in placeholders.names_in(wording):
            if name not in get_args(Placeholder) and not _is_answer(name, offering):
                yield _unknown(f"text.{language}", "unknown_placeholder", f"{{{name}}}")


def _is_answer(name: str, offering: list[CaseType]) -> bool:
    fields = [each.fields.get(name.removeprefix(ANSWER_PREFIX)) for each in offering]
    quotable = all(field and field.type != "attachment" for field in fields)
    return name.startswith(ANSWER_PREFIX) and quotable


def _unknown(field: str, code: str, name: str) -> FieldError:
    return FieldError(field=field, code=code, facts={"name": name[:MAX_NAME_SHOWN]})


def ensure_default_legal_basis(texts: Iterable[StandardText]) -> None:
    """Require a prefilled legal basis for all case types. Raises LegalBasisNeeded.

    A client that refuses a case without naming a basis gets the default, so one must exist, also
    for case types that are published later.
    """
    if not any(text.prefilled and not text.types and not text.retired for text in texts):
        raise LegalBasisNeeded

"""Maps legacy systems' column headers, types and statuses to ours, using legacy_words.yaml and a
utility's own mappings.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path

import yaml
from pydantic import BaseModel

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.types.enums import Status
from services.cases.contract.types.legacy_cases import LegacyColumn
from services.cases.domain.legacy_rows import Vocabulary, normalise_word
from services.cases.domain.lifecycle import statuses
from services.chassis.messages.tables import ColumnContent, ColumnSpec
from services.chassis.tables import match_columns


class LegacyWords(BaseModel, frozen=True, extra="forbid"):
    """Known legacy column headers by field, and legacy status names by portal status."""

    columns: dict[LegacyColumn, list[str]]
    contents: dict[str, ColumnContent]
    statuses: dict[Status, list[str]]
    """Only the statuses in which a case can be imported; the others need a letter, proposal or
    delivery created in the portal.
    """


@cache
def legacy_words() -> LegacyWords:
    """Load legacy_words.yaml (cached)."""
    file = Path(__file__).with_name("legacy_words.yaml")
    return LegacyWords.model_validate(yaml.safe_load(file.read_text(encoding="utf-8")))


def column_spec() -> ColumnSpec:
    """Return the fields of a legacy file with their known headers."""
    headers = {str(name): words for name, words in legacy_words().columns.items()}
    required = ["number", "type", "status", "received", "orgnr"]
    return ColumnSpec(headers=headers, required=required, contents=legacy_words().contents)


def columns_of(
    header: Sequence[str], chosen: Mapping[str, int] | None = None
) -> list[LegacyColumn | None]:
    """Return the field of each column, or None for a column that is not read."""
    mapping = match_columns(header, column_spec(), chosen or {}).mapping
    fields = {mapping[name]: name for name in legacy_words().columns if name in mapping}
    return [fields.get(number) for number in range(1, len(header) + 1)]


def vocabulary(
    types: Iterable[CaseType], explained: Mapping[tuple[str, str], str], served: Sequence[str]
) -> Vocabulary:
    """Build the lookup from legacy values to case types and statuses.

    Types match by code or title. The utility's own mappings (`explained`) take precedence.
    """
    offered = [each.definition for each in types]
    allowed = {
        each.code: statuses(each.lifecycle) & legacy_words().statuses.keys() for each in offered
    }
    named = {
        normalise_word(word): each.code
        for each in offered
        for word in (each.code, *each.title.values())
    }
    status_by_word = {
        word: status for status, words in legacy_words().statuses.items() for word in words
    }
    for (column, word), means in explained.items():
        if column == "type" and means in allowed:
            named[normalise_word(word)] = means
        for status in legacy_words().statuses:
            if column == "status" and status == means:
                status_by_word[normalise_word(word)] = status
    return Vocabulary(named, status_by_word, allowed, served)

"""Turns the recorded facts of an audit log entry into labelled, translated text."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, Self

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.texts import texts
from gateway.ui.audit_labels import tag_label
from services.chassis.i18n import LANGUAGES, Language, show_date, show_datetime
from services.documents.contract.operations import ListLegalBases

VOCABULARIES: Mapping[str, tuple[str, ...]] = {
    "blocks": ("freeze.blocks.",),
    "channel": ("channel.",),
    "direction": ("documents.",),
    "disclosure": ("access.disclosure.",),
    "journal_type": ("journal.type.",),
    "kind": ("dialogue.kind.", "document_kind.", "notice_desk.kind."),
    "letter": ("documents.letter.",),
    "line": ("on_call.line.",),
    "method": ("security.method.",),
    "modules_off": ("modules.name.",),
    "outcome": ("outcome.",),
    "parties": ("parties.right_of.",),
    "portal": ("portal.",),
    "purpose": ("contact.purpose.",),
    "right": ("parties.right_of.",),
    "role": ("parties.role.", "role."),
    "roles": ("role.",),
    "scope": ("journal.scope_of.",),
    "service": ("trail.services.",),
    "state": ("freeze.state.", "incident.state.", "owner.state."),
    "status": ("status.", "orders.status.", "firm.status."),
    "stream": ("trail.streams.",),
    "theme": ("utility.theme.",),
    "what": ("incident.did.",),
}
"""The translation key prefixes of each fact's coded values. `audit.value.` takes precedence."""
_ID = re.compile(r"[0-9a-f]{32}")
_INSTANT = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)")
_DATE = re.compile(r"\d{4}-\d\d-\d\d")


@dataclass(frozen=True)
class FactWriter:
    """Writes audit facts in one language.

    Ids, hashes and other facts without a label are omitted. The page and the export show the
    recorded JSON as well.
    """

    language: Language
    citations: Mapping[str, str]
    """The citation of each legal basis for shielding, by code."""

    @classmethod
    async def for_caller(cls, caller: Caller) -> Self:
        """Create a writer. Legal bases remain codes if the documents service is unavailable."""
        bases = await or_none(caller.call(ListLegalBases()))
        cited = {each.code: each.reference for each in bases.items} if bases else {}
        return cls(caller.language, cited)

    def pairs(self, facts: Mapping[str, Any]) -> list[tuple[str, str]]:
        """Return the label and text of each fact that has both."""
        labelled = (
            (self._translate(f"audit.fact.{name}"), self._text(name, value))
            for name, value in facts.items()
        )
        return sorted((label, text) for label, text in labelled if label and text)

    def sentence(self, facts: Mapping[str, Any]) -> str:
        """Return the facts on one line."""
        return "; ".join(f"{label}: {text}" for label, text in self.pairs(facts))

    def _text(self, name: str, value: Any) -> str:
        if isinstance(value, bool):
            return texts().text("answer.yes" if value else "answer.no", self.language)
        if isinstance(value, Mapping):
            return self._mapping(name, value)
        if isinstance(value, list):
            return ", ".join(filter(None, (self._text(name, each) for each in value)))
        return "" if value is None else self._string(name, str(value))

    def _mapping(self, name: str, value: Mapping[str, Any]) -> str:
        if value.keys() <= {*LANGUAGES}:
            return str(value.get(self.language) or value.get("nb", ""))
        if all(_ID.fullmatch(key) for key in value):
            return self._text(name, [*value.values()])
        pairs = self.pairs(value)
        if len(pairs) == 1 and "name" in value:
            return pairs[0][1]
        return f"({self.sentence(value)})" if pairs else ""

    def _string(self, name: str, value: str) -> str:
        if _ID.fullmatch(value):
            return ""
        if name == "tag":
            return tag_label(value, self.language)
        if name == "basis":
            return self.citations.get(value, value)
        if time := _time(value, self.language):
            return time
        prefixes = (f"audit.value.{name}.", *VOCABULARIES.get(name, ()))
        return next(filter(None, (self._translate(each + value) for each in prefixes)), value)

    def _translate(self, key: str) -> str:
        return texts().text(key, self.language) if texts().has(key, self.language) else ""


def _time(value: str, language: Language) -> str:
    """Format an ISO 8601 date or timestamp; return an empty string for any other text."""
    with suppress(ValueError, OverflowError):
        if _INSTANT.fullmatch(value):
            return show_datetime(datetime.fromisoformat(value), language, "short")
        if _DATE.fullmatch(value):
            return show_date(date.fromisoformat(value), language, "short")
    return ""

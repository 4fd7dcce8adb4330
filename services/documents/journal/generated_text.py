"""What users wrote in a generated document, and which other documents repeat it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from string import digits
from typing import Any

from services.documents.contract.passages import passages_of, phrases_of, quoted_in
from services.documents.contract.types import LetterKind, RecordKind
from services.documents.journal.rules import names_file

_WRITTEN_FIELDS = {
    "decision": ("text", "corrected"),
    "statement": ("text",),
    "appeal": ("letter", "view"),
    "acceptance": ("remark",),
    "closing": ("reason",),
    "advance_notice": ("text",),
    "repair_order": ("text",),
}
_COMPOSED_BY_STAFF = ("deficiency", "decision", "statement", "acceptance")
"""Letters that the portal copies no other entry's text into. Staff may quote one in them."""


@dataclass(frozen=True)
class GeneratedText:
    """A letter with its `LetterContent`, a record with its layout input, or a file with neither."""

    letter: LetterKind | None
    record: RecordKind | None
    content: dict[str, Any]
    title: str = ""

    @cached_property
    def written(self) -> frozenset[str]:
        """The passages that originate here.

        Applications and messages have none, because they are recognised by their source.
        """
        if self.record in ("application", "message", "internal") or self.letter == "receipt":
            return frozenset()
        return passages_of(*self._written_texts())

    @cached_property
    def shown(self) -> frozenset[str]:
        """The written passages and those quoted from other entries."""
        if self.letter == "appeal":
            return self.written | passages_of(self.content.get("text", ""))
        if self.letter == "completion":
            return passages_of(*(item["label"]["nb"] for item in self.content["summary"]["items"]))
        if self.record in ("answer", "outcome"):
            labels = [label for label, _ in self._blocks("rows")]
            unnumbered = (each.lstrip(digits).removeprefix(". ") for each in labels)
            return self.written | passages_of(*labels, *unnumbered)
        return self.written

    @property
    def not_from_form(self) -> list[str]:
        """The free text, without what the portal has copied from the form or the firm's profile."""
        if self.letter == "completion":
            return [item["label"]["nb"] for item in self.content["summary"]["items"]]
        return [] if self.letter == "receipt" else list(self._written_texts())

    @property
    def not_by_sender(self) -> dict[str, Any]:
        """The content without what the sending firm is known to have typed."""
        if "written_by" not in self.content:
            return self.content
        return self.content | {"body": [label for label, _ in self._blocks("rows")]}

    @cached_property
    def phrases(self) -> frozenset[str]:
        """The fingerprints by which a quotation of this document is recognised."""
        return frozenset() if self.letter == "receipt" else phrases_of(*self._written_texts())

    def quoted(self, phrases: frozenset[str]) -> frozenset[str]:
        """Return the `phrases` that somebody has typed in this document."""
        asked = (x for x, _ in self._blocks("rows")) if self.record == "internal" else ()
        texts = (self.title, *asked, "\n".join(self._written_texts()))
        return frozenset().union(*(quoted_in(text, phrases) for text in texts))

    def passages_naming(self, filename: str) -> frozenset[str]:
        """Return the written passages that mention the file."""
        return self.written & passages_of(
            *(x for x in self._written_texts() if names_file(x, filename))
        )

    def repeats(self, entry: GeneratedText) -> bool:
        """Return whether the portal has copied something from `entry` into this document."""
        client = self.content.get("client") or {}
        if entry.record == "application" and self.letter == "receipt":
            return True
        if entry.record in ("application", "answer"):
            details = [value for part, value in client.items() if value and part != "kind"]
            if any(each in answer for _, answer in entry._blocks("rows") for each in details):
                return True
            if self._quotes_answer(entry):
                return True
        if self.letter in _COMPOSED_BY_STAFF or self.record == "message":
            return self.is_version_of(entry)
        return not self.shown.isdisjoint(entry.written)

    def is_version_of(self, entry: GeneratedText) -> bool:
        """Return whether both are one letter, or a message and its original e-mail.

        A letter's correction may differ in every line.
        """
        if self.record == "message":
            return self.content == entry.content
        return self.letter in _COMPOSED_BY_STAFF and self._identity() == entry._identity()

    def _quotes_answer(self, entry: GeneratedText) -> bool:
        """Return whether this letter lists a form answer that the entry gave."""
        rows = entry._blocks("rows")
        return any(
            [label[language], text] == row or row[1].endswith(f"{label[language]}: {text}")
            for label, value in (self.content.get("permit") or self.content).get("answers", ())
            for language, text in value.items()
            for row in rows
        )

    def _identity(self) -> tuple[object, object]:
        """Return what all versions of one letter have in common."""
        get = self.content.get
        return self.letter, get("letter") or get("decided_at") or get("dated")

    def _written_texts(self) -> Iterator[str]:
        content = self.content
        if self.record:
            yield from self._blocks("lines")
            yield from (value for _, value in self._blocks("rows"))
            return
        yield from (content.get(name, "") for name in _WRITTEN_FIELDS.get(self.letter or "", ()))
        if self.letter == "receipt":  # the application's answers, as a job or as a layout
            rows = self._blocks("rows") if "body" in content else content["summary"]
            yield from (value for _, value in rows)
        yield from content.get("conditions", ())
        yield from (item["text"] for item in content.get("items", ()))

    def _blocks(self, part: str) -> list[Any]:
        return [each for block in self.content["body"] for each in block.get(part, ())]

"""Which texts of a letter a utility may reword, and the lookup that applies its wording."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any

from services.chassis.i18n import BoundTexts, Catalogue, Language
from services.chassis.i18n.catalogue import fill, read_texts
from services.chassis.i18n.citations import act_in_force, cite
from services.chassis.messages.wording import EditableText, TextRole
from services.chassis.wording import editable_text, usable
from services.documents.letters.content import CONTENTS, LetterContent

TEXTS = Path(__file__).with_name("texts")
FIXED = (
    "receipt.field",
    "receipt.value",
    "deficiency.number",
    "deficiency.what",
    "deficiency.about",
    "deficiency.file",
    "deficiency.marked",
    "deficiency.code",
    "decision.corrected_title",
    "appeal.recipient",
    "completion.deviation",
    "completion.item",
    "completion.result",
    "completion.review",
)
"""Labels in tables and in the letterhead. They and the file names are not editable."""
_HEADINGS = ("firm_decision.next", "firm_decision.words")
_STATUTORY = ("decision.appeal_", "firm_decision.appeal")
_OF_FIRM = frozenset({"utility", "firm"})
_OF_CASE = _OF_FIRM | {"number", "type", "place"}


def editable_texts(kind: str, language: Language) -> Sequence[EditableText]:
    """Return a letter's editable texts; none for an unknown kind.

    A title gets no placeholders, because it is shown in the public journal.
    """
    return _editable_texts(kind, language, act_in_force()) if kind in CONTENTS else ()


@lru_cache(maxsize=128)
def _editable_texts(kind: str, language: Language, _act: int) -> Sequence[EditableText]:
    general = _OF_FIRM if kind == "firm_decision" else _OF_CASE
    return tuple(
        editable_text(
            name,
            role := _role(name),
            cite(default, language),
            extra=general if role == "paragraph" else (),
            statutory=name.startswith(_STATUTORY) and role == "paragraph",
        )
        for name, default in read_texts(TEXTS / language / "letters.yaml")
        if name.startswith(f"{kind}.") and not _is_under(name, (*FIXED, f"{kind}.filename"))
    )


def _role(name: str) -> TextRole:
    if name.split(".")[1] == "title":
        return "title"
    return "heading" if name.endswith("_heading") or _is_under(name, _HEADINGS) else "paragraph"


def _is_under(name: str, groups: Sequence[str]) -> bool:
    return any(f"{name}.".startswith(f"{group}.") for group in groups)


class WordedTexts(BoundTexts):
    """A letter's texts in the utility's wording, with the default for any that is faulty."""

    def __init__(
        self,
        catalogue: Catalogue,
        language: Language,
        content: LetterContent,
        sender: str,
        wording: object,
    ) -> None:
        super().__init__(catalogue, language)
        self._own = usable(editable_texts(content.kind, language), wording) if wording else {}
        self._by_post = content.addressee is not None
        self._general: Mapping[str, str] = {
            "utility": sender,
            "firm": content.firm.name,
            "number": content.number,
            "type": content.type_title.get(language) or content.type_title.get("nb", ""),
            "place": content.place,
        }

    def __call__(self, key: str, /, **values: Any) -> str:
        """Return a text with its placeholders filled in. Raises KeyError for an unknown key."""
        name = f"{key}.{'one' if values['count'] == 1 else 'other'}" if "count" in values else key
        if self._by_post and self._catalogue.has(f"by_post.{key}"):  # the others name the portal
            return super().__call__(f"by_post.{key}", **values)
        if name in self._own:
            return fill(self._own[name], {**self._general, **values})
        return super().__call__(key, **values)

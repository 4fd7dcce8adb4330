"""What a reader may not see of a case, and its removal from any view.

The documents service decides what is shielded. Free text is recognised by its content, so that
copies are withheld too: a condition in the checklist, or a reason in an order's log.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from pydantic import BaseModel, ConfigDict

from services.cases.contract.types.case import CaseRow, CaseView
from services.cases.contract.types.deficiencies import FieldChange, ItemView, SubmissionView
from services.cases.contract.types.dialogue import DialogueEntry
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.enums import Texts
from services.chassis.i18n import Language
from services.chassis.messages import Actor
from services.documents.contract.passages import passages_of, quoted_in

PLACEHOLDER: Texts = {"nb": "[Skjermet]", "nn": "[Skjerma]", "en": "[Restricted]"}
_FREE_TEXT = frozenset(
    {
        *("text", "reason", "answer", "letter", "corrected", "conditions", "undocumented"),
        *("description", "dimension", "on_site", "who"),
        *("label", "missing", "items"),  # conditions, as items of the checklist
    }
)
"""The fields of views and timeline facts that hold what someone wrote."""


class Withheld(BaseModel):
    """The parts of a case that are shielded from firms. The default withholds nothing."""

    model_config = ConfigDict(frozen=True)

    revision: int = 0
    messages: list[str] = []
    answers: dict[str, list[Any]] = {}
    """The values that shielded submissions gave, by field. A later correction is not withheld."""
    client: bool = False
    """Whether the client is among the answers."""
    passages: frozenset[str] = frozenset()
    phrases: frozenset[str] = frozenset()
    """A text that quotes one of these is withheld from everybody but the firm `applicant_id`."""
    applicant_id: str = ""
    unpublished_phrases: frozenset[str] = frozenset()
    """Those of entries of either scope. Staff are asked before they quote one."""

    @property
    def is_empty(self) -> bool:
        return not (self.messages or self.answers or self.client or self.passages or self.phrases)

    def hides_answer(self, field: str, value: Any) -> bool:
        is_quoted = isinstance(value, str) and bool(quoted_in(value, self.phrases))
        return is_quoted or value in self.answers.get(field, ())

    def with_answers(self, answers: dict[str, Any]) -> Withheld:
        """Return a copy that also withholds these values, except for the property."""
        more = {
            name: [*self.answers.get(name, ()), value]
            for name, value in answers.items()
            if name != "properties"
        }
        return self.model_copy(update={"answers": self.answers | more})

    def hides_text(self, text: str) -> bool:
        """Return whether any line of the text is withheld, or it quotes what is."""
        return bool(self.passages & passages_of(text) or quoted_in(text, self.phrases))

    def form(self, values: dict[str, Any]) -> dict[str, Any]:
        """Return a form without the withheld answers."""
        if not (self.answers or self.phrases):
            return values
        return {name: value for name, value in values.items() if not self.hides_answer(name, value)}

    def mask[View: BaseModel](self, view: View, language: Language) -> View:
        """Return a view without the withheld answers, and with a placeholder for withheld text."""
        if self.is_empty:
            return view
        fields = {name: self._masked(name, value, language) for name, value in view}
        return view.model_copy(update=fields | self._by_source(view, language))

    def _masked(self, name: str, value: Any, language: Language) -> Any:
        match value:
            case str() if name in _FREE_TEXT and self.hides_text(value):
                return PLACEHOLDER[language]
            case BaseModel():
                return self.mask(value, language)
            case list():
                return [self._masked(name, each, language) for each in value]
            case dict() if name == "facts":
                return {key: self._masked(key, each, language) for key, each in value.items()}
            case dict() if name in _FREE_TEXT:
                return {key: self._masked(name, each, language) for key, each in value.items()}
        return value

    def _by_source(self, view: BaseModel, language: Language) -> dict[str, Any]:
        """Return the new values of the fields that show a message or a form's answer."""
        match view:
            case DialogueEntry():
                is_hidden = view.message_id in self.messages or quoted_in(view.text, self.phrases)
                return {"text": PLACEHOLDER[language] if is_hidden else view.text}
            case CaseView():
                values = self.form(view.values)
                hidden = [name for name in view.values if name not in values]
                client = {"client": None, "customer": ""} if self.client else {}
                return {"values": values, "withheld_fields": hidden, **client}
            case CaseRow() if self.client:
                return {"customer": ""}
            case ItemView() if self.hides_answer(view.target, view.value):
                return {"value": None}
            case SubmissionView():
                return {"changes": list(self._changes(view))}
        return {"number": None} if isinstance(view, DutyView) and self.hides_text(view.text) else {}

    def _changes(self, submission: SubmissionView) -> Iterator[FieldChange]:
        for change in submission.changes:
            before = None if self.hides_answer(change.field, change.before) else change.before
            if before != change.after and not self.hides_answer(change.field, change.after):
                yield change.model_copy(update={"before": before})


_NOTHING = Withheld()


def withheld_from(actor: Actor, stored: Withheld | None) -> Withheld:
    """Return what the actor may not see of a case with this value of `Case.withheld`."""
    if stored is None or actor.audience != "contractor":
        return _NOTHING
    is_applicant = stored.phrases and actor.firm_id == stored.applicant_id
    return stored.model_copy(update={"phrases": frozenset()}) if is_applicant else stored


def free_text_of(value: object, name: str = "") -> Iterator[str]:
    """Yield the lines that somebody has written in a request or view."""
    match value:
        case str() if name in _FREE_TEXT:
            yield from value.splitlines()
        case BaseModel():
            for field, each in value:
                yield from free_text_of(each, field)
        case list():
            for each in value:
                yield from free_text_of(each, name)


def shown_to[View: BaseModel](actor: Actor, stored: Withheld | None, view: View) -> View:
    """Return a view of a case as the actor may see it."""
    return withheld_from(actor, stored).mask(view, actor.language)


def restore_withheld[View: BaseModel](edited: View, stored: View) -> View:
    """Return an edited view with the stored text wherever a placeholder was sent back."""
    restored = {}
    for name, before in stored:
        after = getattr(edited, name)
        if isinstance(after, BaseModel) and before:
            restored[name] = restore_withheld(after, before)
        elif after in PLACEHOLDER.values():
            restored[name] = before
    return edited.model_copy(update=restored)

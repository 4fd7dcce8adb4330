"""What a reader may not see of a case, and its removal from any view.

The documents service decides what is shielded. Free text is recognised by its content, so that
copies are withheld too: a condition in the checklist, or a reason in an order's log. A protected
person is removed from every text of a view, and a protected correspondent from what staff wrote.
The firm that wrote a text reads the names in it, since a gap would confirm a guess.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator
from itertools import groupby
from typing import Any

from pydantic import BaseModel, ConfigDict, Field

from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.authors import Authored
from services.cases.contract.types.case import CaseRow, CaseView, TimelineEntry
from services.cases.contract.types.completion import ChecklistItem
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.deficiencies import FieldChange, ItemView, SubmissionView
from services.cases.contract.types.dialogue import DialogueEntry
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.firm_requests import FirmRequestView
from services.cases.contract.types.orders import OrderEntry, OrderView
from services.chassis.i18n import Language
from services.chassis.messages import Actor
from services.documents.contract.names import PLACEHOLDER, mentions, without_names
from services.documents.contract.passages import passages_of, quoted_in

_FREE_TEXT = frozenset(
    {
        *("text", "reason", "answer", "letter", "corrected", "conditions", "undocumented"),
        *("description", "dimension", "on_site", "who"),
        *("label", "missing", "items"),  # conditions, as items of the checklist
    }
)
"""The fields of views and timeline facts that hold what someone wrote."""
_MAY_BE_ONE_WORD = _FREE_TEXT | {"title", "filename", "value", "found_in", "found_in_message"}
_CODE = re.compile(r"[a-z0-9_.:-]+|[A-Z0-9_-]+")
"""In other fields, such a value is an id or a choice, even if a person has the same name."""
_OF_THE_JOB = ("properties", "own_reference")
"""What a firm finds its job by. Only the firm that typed the reference gets it."""
_FIRMS_TEXT = (
    (CaseRow, ("title", "values", "unfinished", "matched_answers")),
    (ItemView, ("answer", "value")),
    (AppealView | ChecklistItem | DutyView | SubmissionView, ("text",)),
    (FirmRequestView, ("reason",)),
    (OrderView, ("details",)),
)
_ANY_PLACEHOLDER = re.compile("|".join(map(re.escape, PLACEHOLDER.values())))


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
    names: frozenset[str] = frozenset()
    """The persons whom this case and its related cases protect from firms."""
    correspondents: frozenset[str] = frozenset()
    """Hidden only in what staff wrote. A gap in a firm's own text would show who reported it."""
    unpublished_names: frozenset[str] = frozenset()
    """Those of either scope. Staff are asked before they name one, and owners see none."""
    client_sources: dict[str, bool] = {}
    """The shielded submissions that protect the client, each with whether it does from firms."""
    title: bool = False
    """Whether the case's title has one of the `names`."""
    is_provisional: bool = False
    """Whether a restore has carried it over, so that its effects on drafts are yet to come."""
    typed: frozenset[str] = frozenset()
    """The `answer_key` of each answer that a firm has given in the form."""
    reader_id: str = Field(default="", exclude=True)
    """The firm that reads, which retains the names in what it wrote and in its decisions."""
    own_fields: frozenset[str] = Field(default=frozenset(), exclude=True)
    """The fields that the reader wrote, in the view that is being masked."""

    @property
    def is_empty(self) -> bool:
        texts = self.messages or self.passages or self.phrases
        return not (texts or self.answers or self.client or self.names or self.correspondents)

    @property
    def for_owner(self) -> Withheld:
        return self.model_copy(update={"names": self.unpublished_names})

    def covering(self, title: str, client: str) -> Withheld:
        """Return a copy that tells SQL whether the case's title and client have a name."""
        has_client = self.client or mentions(client, self.names)
        return self.model_copy(update={"title": mentions(title, self.names), "client": has_client})

    def hides_other_than(self, other: Withheld) -> bool:
        fields = ("messages", "answers", "client", "passages", "phrases", "names", "correspondents")
        return any(getattr(self, name) != getattr(other, name) for name in fields)

    def hides_answer(self, field: str, value: Any) -> bool:
        is_quoted = isinstance(value, str) and bool(quoted_in(value, self.phrases))
        is_named = field not in _OF_THE_JOB and mentions(value, self.names)
        is_secret = is_named and answer_key(self.reader_id, field, value) not in self.typed
        return is_quoted or is_secret or value in self.answers.get(field, ())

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
        if not (self.answers or self.phrases or self.names):
            return values
        return {name: value for name, value in values.items() if not self.hides_answer(name, value)}

    def mask[View: BaseModel](self, view: View, language: Language) -> View:
        """Return a view without the withheld answers, and with a placeholder for withheld text."""
        if self.is_empty:
            return view
        if (self.names or self.correspondents) and self._is_readers(view):
            return self._without("names", "correspondents").mask(view, language)
        of_firm = _written_by_firm(view) if self.correspondents else ()
        within = self._within(view) if isinstance(view, Authored) else self
        fields = {
            name: (within._without("correspondents") if name in of_firm else within)._masked(
                name, value, language
            )
            for name, value in view
        }
        if isinstance(view, ChecklistItem) and within.own_fields and not self.hides_text(view.text):
            fields["text"] = "\n\n".join(within._notes(view.text, language))
        return view.model_copy(update=fields | within._by_source(view, language))

    def _without(self, *fields: str) -> Withheld:
        return self.model_copy(update=dict.fromkeys(fields, frozenset()))

    def _within(self, view: Authored) -> Withheld:
        own = frozenset(name for name, firm in view.written_by.items() if firm == self.reader_id)
        return self.model_copy(update={"own_fields": own})

    def _is_readers(self, view: BaseModel) -> bool:
        if isinstance(view, DialogueEntry):
            return view.firm is not None and view.firm.firm_id == self.reader_id
        return isinstance(view, DecisionView) and self.applicant_id == self.reader_id != ""

    def _masked(self, name: str, value: Any, language: Language) -> Any:
        match value:
            case str():
                return self._masked_text(name, value, language)
            case BaseModel():
                return self.mask(value, language)
            case list() | tuple():
                return type(value)(self._masked(name, each, language) for each in value)
            case dict():
                return {
                    key: self._masked(key if name == "facts" else name, each, language)
                    for key, each in value.items()
                }
        return value

    def _masked_text(self, name: str, text: str, language: Language) -> str:
        if name in _FREE_TEXT and self.hides_text(text):
            return PLACEHOLDER[language]
        is_code = name not in _MAY_BE_ONE_WORD and _CODE.fullmatch(text)
        names = self.names | self.correspondents if name in _MAY_BE_ONE_WORD else self.names
        is_kept = is_code or name in _OF_THE_JOB or name in self.own_fields
        return text if is_kept else without_names(text, names, language)

    def _by_source(self, view: BaseModel, language: Language) -> dict[str, Any]:
        """Return the new values of the fields that show a message or a form's answer."""
        match view:
            case DialogueEntry():
                is_hidden = view.message_id in self.messages or quoted_in(view.text, self.phrases)
                names = self.names if view.firm else self.names | self.correspondents
                shown = without_names(view.text, names, language)
                return {"text": PLACEHOLDER[language] if is_hidden else shown}
            case CaseView():
                values = self.form(view.values)
                hidden = [name for name in view.values if name not in values]
                is_named = view.client and mentions(view.client.name, self.names)
                client = {"client": None, "customer": ""} if self.client or is_named else {}
                return {"values": values, "withheld_fields": hidden, **client}
            case CaseRow() if self.client:
                return {"customer": ""}
            case ItemView() if self.hides_answer(view.target, view.value):
                return {"value": None}
            case SubmissionView():
                return {"changes": list(self._changes(view))}
        return {"number": None} if isinstance(view, DutyView) and self.hides_text(view.text) else {}

    def _notes(self, text: str, language: Language) -> Iterator[str]:
        """Yield the parts of a text that several firms may have added paragraphs to."""
        paragraphs = enumerate(text.split("\n\n"))
        for is_own, run in groupby(paragraphs, lambda each: str(each[0]) in self.own_fields):
            part = "\n\n".join(paragraph for _, paragraph in run)
            yield part if is_own else without_names(part, self.names, language)

    def _changes(self, submission: SubmissionView) -> Iterator[FieldChange]:
        for change in submission.changes:
            before = None if self.hides_answer(change.field, change.before) else change.before
            if before != change.after and not self.hides_answer(change.field, change.after):
                yield change.model_copy(update={"before": before})


_NOTHING = Withheld()


def _written_by_firm(view: BaseModel) -> tuple[str, ...]:
    """Return the view's fields with free text that a firm wrote."""
    if isinstance(view, OrderEntry | TimelineEntry):
        return ("reason", "facts") if view.by_firm else ()
    return next((names for kind, names in _FIRMS_TEXT if isinstance(view, kind)), ())


def answer_key(firm_id: str, field: str, value: Any) -> str:
    """Return the fingerprint of an answer in a form, with the firm that gave it."""
    answer = json.dumps([firm_id, field, value], sort_keys=True, default=str)
    return hashlib.sha256(answer.encode()).hexdigest()[:16]


def withheld_from(actor: Actor, stored: Withheld | None) -> Withheld:
    """Return what the actor may not see of a case with this value of `Case.withheld`."""
    if stored is None or actor.audience != "contractor":
        return _NOTHING
    phrases = frozenset[str]() if actor.firm_id == stored.applicant_id else stored.phrases
    return stored.model_copy(update={"phrases": phrases, "reader_id": actor.firm_id})


def free_text_of(value: object, name: str = "") -> Iterator[str]:
    """Yield the texts that somebody has written in a request or view."""
    match value:
        case str() if name in _FREE_TEXT:
            yield value
        case BaseModel():
            for field, each in value:
                yield from free_text_of(each, field)
        case list():
            for each in value:
                yield from free_text_of(each, name)


def shown_to[View: BaseModel](actor: Actor, stored: Withheld | None, view: View) -> View:
    """Return a view of a case as the actor may see it."""
    return withheld_from(actor, stored).mask(view, actor.language)


def restore_withheld[View: BaseModel](edited: View, shown: View, stored: View) -> View:
    """Return an edited view with the stored text wherever the `shown` text was sent back."""
    restored = {}
    for name, before in stored:
        after = getattr(edited, name)
        if isinstance(after, BaseModel) and before:
            restored[name] = restore_withheld(after, getattr(shown, name), before)
        elif isinstance(after, str) and is_sent_back(after, getattr(shown, name)):
            restored[name] = before
    return edited.model_copy(update=restored)


def is_sent_back(text: str, shown: str) -> bool:
    """Return whether a text is the one that was shown, perhaps with other placeholders.

    Comparing it with the stored text would confirm a guess at a name, letter by letter.
    """
    first, *others = _ANY_PLACEHOLDER.split(text)
    is_framed = bool(others) and shown.startswith(first) and shown.endswith(others[-1])
    return text == shown or (is_framed and all(each in shown for each in others))

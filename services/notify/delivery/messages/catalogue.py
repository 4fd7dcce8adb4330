"""Load and validate the message templates at startup: languages, channels, placeholders."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal

import yaml
from pydantic import BaseModel, ConfigDict

from services.chassis.i18n import LANGUAGES, Catalogue, Language, as_language
from services.chassis.i18n.catalogue import placeholders, problems, read_texts
from services.notify.delivery.rules.delivery import Channel, Urgency

FOLDER = Path(__file__).parent
WORDS = FOLDER / "texts"
NO_NUMBER = "–"
IMPLICIT_PLACEHOLDERS = frozenset({"utility"})
"""Placeholders that every template may use without declaring them."""
TRUSTED_PLACEHOLDERS = frozenset(
    {"utility", "number", "type", "outcome", "title", "starts", "day", "order", "kind", "window"}
)
"""Placeholders that only the utility and the portal fill in.

A subject may use no others, because it speaks for the utility and must not contain text chosen by a
firm or user. The exception is in `job.py`: mail to a firm begins with the firm's own job.
"""
_NEEDED: dict[Channel, frozenset[str]] = {
    "sms": frozenset({"sms"}),
    "email": frozenset({"email.subject", "email.body"}),
    "call": frozenset(),
}
LAYOUT_PLACEHOLDERS = frozenset({"link", "stop_link"})
"""Placeholders that the e-mail layout renders itself."""
_MAY_HAVE = {"sms", "email.subject", "email.body", "email.action", "email.stop"}


class Message(BaseModel):
    """A message template: the settings in `message.yaml` and the texts by language."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    key: str
    audience: Literal["person", "firm", "caseworker", "on_call"]
    urgency: Urgency
    channels: tuple[Channel, ...]
    at_night: bool = False
    """Whether the SMS ignores quiet hours, as for account takeovers and on-call messages."""
    can_wait: bool = False
    """Whether the message is optional.

    Recipients may then get it in the daily digest, mute it, or decline its SMS.
    """
    values: tuple[str, ...]
    """The template's placeholders. A sender must supply exactly these."""
    secret: str | None = None
    """The placeholder that is filled in at send time and never stored."""
    texts: Mapping[Language, Mapping[str, str]]

    @property
    def is_about_case(self) -> bool:
        """Whether the message concerns a case or one of its orders; see `job.py`."""
        return "link" in self.values and not {"number", "order"}.isdisjoint(self.values)

    def contains(
        self, phrases: Sequence[str], reworded: Mapping[Language, Mapping[str, str]]
    ) -> bool:
        """Return whether all the case-folded words occur in the texts of one language."""
        sent = ({**texts, **reworded.get(language, {})} for language, texts in self.texts.items())
        whole = (" ".join(texts.values()).casefold() for texts in sent)
        return any(all(word in text for word in phrases) for text in whole)

    def problems(self) -> list[str]:
        """Return the template's validation errors, one line each."""
        found = list(problems(self.texts))
        texts = self.texts["nb"]
        needed = frozenset().union(*(_NEEDED[channel] for channel in self.channels))
        found += [f"no {name}" for name in needed - texts.keys()]
        found += [f"unexpected {name}" for name in texts.keys() - _MAY_HAVE]
        if ("email.action" in texts) != ("link" in self.values and "email" in self.channels):
            found.append("email.action and the link value must be used together")
        if ("email.stop" in texts) != ("stop_link" in self.values):
            found.append("email.stop and the stop_link value must be used together")
        subjects = (each.get("email.subject", "") for each in self.texts.values())
        theirs = frozenset().union(*map(placeholders, subjects)) - TRUSTED_PLACEHOLDERS
        found += [f"{{{name}}} is not trusted in a subject" for name in theirs]
        used = frozenset().union(*(placeholders(text) for text in texts.values()))
        offered = {*self.values, *IMPLICIT_PLACEHOLDERS, *([self.secret] if self.secret else [])}
        found += [f"uses {{{name}}} without naming it" for name in used - offered]
        found += [f"never uses {{{name}}}" for name in {*self.values} - used - LAYOUT_PLACEHOLDERS]
        return [f"{self.key}: {line}" for line in sorted(found)]


class FaultyMessages(ValueError):
    """A message template is invalid, so the process must not start."""


def load(folder: Path) -> dict[str, Message]:
    """Load every template in the folder. Raises FaultyMessages, listing all errors."""
    loaded = {file.parent.name: _read(file) for file in sorted(folder.glob("*/message.yaml"))}
    faults = [line for each in loaded.values() for line in each.problems()]
    if faults or not loaded:
        raise FaultyMessages("; ".join(faults) or f"no messages in {folder.name}")
    return loaded


def _read(file: Path) -> Message:
    texts = {
        language: dict(read_texts(file.with_name(f"{language}.yaml"))) for language in LANGUAGES
    }
    return Message(key=file.parent.name, texts=texts, **yaml.safe_load(file.read_text("utf-8")))


@lru_cache(maxsize=1)
def messages() -> Mapping[str, Message]:
    """Return all message templates by key (cached)."""
    return load(FOLDER)


def message(key: str) -> Message:
    """Return a message template. Raises KeyError for an unknown key."""
    return messages()[key]


@lru_cache(maxsize=1)
def phrases() -> Catalogue:
    """Return the catalogue of shared phrases and e-mail layout texts (cached).

    Raises ValueError if the languages are inconsistent.
    """
    loaded = Catalogue.load([WORDS])
    if loaded.problems():
        raise ValueError("; ".join(loaded.problems()))
    return loaded


def word(key: str, language: str, /, **values: object) -> str:
    """Return a shared phrase in the given language. Raises KeyError for an unknown key."""
    return phrases().text(key, as_language(language), **values)


def in_language(texts: Mapping[Any, str], language: Language) -> str:
    """Return the text in the given language, falling back to bokmål."""
    return texts.get(language) or texts["nb"]

"""Read and check every message at start: languages, channels, placeholders."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal

import yaml
from pydantic import BaseModel, ConfigDict

from services.chassis.i18n import LANGUAGES, Catalogue, Language, as_language
from services.chassis.i18n.catalogue import placeholders, problems, read_texts
from services.notify.domain.delivery import Channel, Urgency

FOLDER = Path(__file__).parent
WORDS = FOLDER / "texts"
NO_NUMBER = "–"
ALWAYS = frozenset({"utility"})
"""Values every message may use without naming them."""
OURS = frozenset(
    {"utility", "number", "type", "outcome", "title", "starts", "day", "order", "kind", "window"}
)
"""Values that only the utility and the portal fill in. A subject uses no other: it speaks as the
utility, and what a firm or a person calls itself must not stand there."""
_NEEDED: dict[Channel, frozenset[str]] = {
    "sms": frozenset({"sms"}),
    "email": frozenset({"email.subject", "email.body"}),
    "call": frozenset(),
}
FRAMED = frozenset({"link", "stop_link"})
"""Values the frame of an e-mail shows."""
_MAY_HAVE = {"sms", "email.subject", "email.body", "email.action", "email.stop"}


class Message(BaseModel):
    """What `message.yaml` says of a message, and its texts by language."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    key: str
    audience: Literal["person", "firm", "caseworker", "on_call"]
    urgency: Urgency
    channels: tuple[Channel, ...]
    at_night: bool = False
    """A text of it is sent at any hour: it is about an account just taken over, or the watch."""
    can_wait: bool = False
    """It only informs: its reader may have it gathered, without a text, or not at all of a case."""
    values: tuple[str, ...]
    """What its texts may use; a sender must give exactly these."""
    secret: str | None = None
    """The placeholder that is filled in at the moment of sending and never kept."""
    texts: Mapping[Language, Mapping[str, str]]

    def problems(self) -> list[str]:
        """What is wrong with it, one line each."""
        found = list(problems(self.texts))
        texts = self.texts["nb"]
        needed = frozenset().union(*(_NEEDED[channel] for channel in self.channels))
        found += [f"no {name}" for name in needed - texts.keys()]
        found += [f"unexpected {name}" for name in texts.keys() - _MAY_HAVE]
        if ("email.action" in texts) != ("link" in self.values and "email" in self.channels):
            found.append("a link in an e-mail needs an action, and an action a link")
        if ("email.stop" in texts) != ("stop_link" in self.values):
            found.append("a link to have no more needs words, and the words a link")
        subjects = (each.get("email.subject", "") for each in self.texts.values())
        theirs = frozenset().union(*map(placeholders, subjects)) - OURS
        found += [f"{{{name}}} in a subject may be somebody else's words" for name in theirs]
        used = frozenset().union(*(placeholders(text) for text in texts.values()))
        offered = {*self.values, *ALWAYS, *([self.secret] if self.secret else [])}
        found += [f"uses {{{name}}} without naming it" for name in used - offered]
        found += [f"never uses {{{name}}}" for name in {*self.values} - used - FRAMED]
        return [f"{self.key}: {line}" for line in sorted(found)]


class FaultyMessages(ValueError):
    """A message cannot be sent as it stands; the process must not start."""


def load(folder: Path) -> dict[str, Message]:
    """Every message in the folder. Raises FaultyMessages, naming each fault."""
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
    """The messages of this installation, read once."""
    return load(FOLDER)


def message(key: str) -> Message:
    """One message; KeyError when there is none."""
    return messages()[key]


@lru_cache(maxsize=1)
def words() -> Catalogue:
    """What is put into messages, and the frame of every e-mail; read once.

    Raises ValueError when a language says something else than the others.
    """
    loaded = Catalogue.load([WORDS])
    if loaded.problems():
        raise ValueError("; ".join(loaded.problems()))
    return loaded


def word(key: str, language: str, /, **values: object) -> str:
    """The word in that language; KeyError when there is none."""
    return words().text(key, as_language(language), **values)


def in_language(texts: Mapping[Any, str], language: Language) -> str:
    """The text in the reader's language, else in bokmål, which is always written."""
    return texts.get(language) or texts["nb"]

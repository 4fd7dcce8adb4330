"""The questions of `site init`, each of which can also be answered without a prompt."""

from __future__ import annotations

import getpass
import os
import re
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from pydantic import TypeAdapter

from deploy.local.failure import CannotStart
from deploy.local.output import echo
from services.chassis.messages import Email
from services.chassis.norway.phone import parse_shown_phone
from services.identity.contract.types.enums import Name

_HOST = re.compile(r"[a-z0-9][a-z0-9.-]{0,200}[a-z0-9]")


@dataclass(frozen=True)
class Question:
    """One fact about a site. A secret is optional, and comes from a variable instead of a flag."""

    name: str
    prompt: str
    parse: Callable[[str], str]
    """Returns the normalised answer, or raises ValueError."""
    is_secret: bool = False

    @property
    def source(self) -> str:
        """The flag or environment variable that answers the question."""
        return self.name.upper() if self.is_secret else f"--{self.name.replace('_', '-')}"


def _host(text: str) -> str:
    host = text.removeprefix("https://").rstrip("/").lower().encode("idna").decode()
    if not _HOST.fullmatch(host) or "." not in host:
        raise ValueError
    return host


def _server(text: str) -> str:
    host, _, port = text.partition(":")
    if not 0 < int(port or 587) < 65536:
        raise ValueError
    return f"{_host(host)}:{int(port or 587)}"


def _login(text: str) -> str:
    if text and not all(text.partition(":")):
        raise ValueError
    return text


_email = TypeAdapter(Email).validate_python
QUESTIONS = (
    Question("name", "The utility's name", TypeAdapter(Name).validate_python),
    Question("duty_phone", "Its emergency number, shown on every page", parse_shown_phone),
    Question("administrator", "The administrator's email address, which also gets alarms", _email),
    Question("host", "The portal's host name, such as va.nordvik.no", _host),
    Question("smtp", "The mail server, as HOST or HOST:PORT", _server),
    Question("mail_from", "The address that the portal sends from", _email),
    Question("smtp_password", "That address's password, if the server needs one", str, True),
    Question(
        "sveve_login", "For SMS, a Sveve account as USER:API-PASSWORD; or empty", _login, True
    ),
)


def ask(flags: Mapping[str, Any]) -> dict[str, str]:
    """Return all answers. Prompts only in a terminal, and only if a flag is missing.

    Raises CannotStart for a missing or invalid answer that it cannot ask for.
    """
    missing = [each.source for each in QUESTIONS if not each.is_secret and not flags[each.name]]
    if missing and not sys.stdin.isatty():
        raise CannotStart(f"Without a terminal, `site init` needs {', '.join(missing)}.")
    return {each.name: _answer(each, flags, may_prompt=bool(missing)) for each in QUESTIONS}


def _answer(question: Question, flags: Mapping[str, Any], *, may_prompt: bool) -> str:
    given = os.environ.get(question.source) if question.is_secret else flags[question.name]
    while True:
        if given is None and may_prompt:
            given = (getpass.getpass if question.is_secret else input)(f"{question.prompt}: ")
        with suppress(ValueError):
            return question.parse((given or "").strip())
        if not may_prompt:
            raise CannotStart(f"{question.source} is not valid. {question.prompt}.")
        echo("That is not valid.")
        given = None

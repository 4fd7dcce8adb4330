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
    advice: str
    """What to change in a refused answer."""
    is_secret: bool = False

    @property
    def source(self) -> str:
        """The flag or environment variable that answers the question."""
        return self.name.upper() if self.is_secret else f"--{self.name.replace('_', '-')}"


def _host(text: str) -> str:
    host = re.sub(r"^https?://", "", text.lower()).rstrip("/").encode("idna").decode()
    if not _HOST.fullmatch(host) or "." not in host or ".example" in host:
        raise ValueError
    return host


def _server(text: str) -> str:
    host, _, port = re.sub(r"^smtps?://", "", text.lower()).replace(" ", ":").partition(":")
    number = int(port.strip(":/") or (465 if text.lower().startswith("smtps:") else 587))
    if not 0 < number < 65536:
        raise ValueError
    return f"{_host(host)}:{number}"


def _email(text: str) -> str:
    user, _, domain = text.rpartition("<")[2].removesuffix(">").rpartition("@")
    if not user.isascii():
        raise ValueError
    return TypeAdapter(Email).validate_python(f"{user}@{_host(domain)}")


def _line(text: str) -> str:
    if not text.isprintable():
        raise ValueError
    return text


def _login(text: str) -> str:
    if text and not all(_line(text).partition(":")):
        raise ValueError
    return text


_ONE_ADDRESS = "Write one real address, such as post@nordvik.no, with no æ, ø or å before the @."
QUESTIONS = (
    Question(
        "name",
        "The utility's name",
        TypeAdapter(Name).validate_python,
        "Write a short name on one line, such as Nordvik Vann.",
    ),
    Question(
        "duty_phone",
        "Its emergency number, shown on every page",
        parse_shown_phone,
        "Write one Norwegian number, such as 55 50 00 98, and no other text.",
    ),
    Question(
        "administrator",
        "The administrator's email address, which also gets alarms",
        _email,
        _ONE_ADDRESS,
    ),
    Question(
        "host",
        "The portal's host name, such as va.nordvik.no",
        _host,
        "Write a real DNS name with a dot in it, and no path or port.",
    ),
    Question(
        "smtp",
        "The mail server, as HOST or HOST:PORT",
        _server,
        "Write a real host name with a dot in it, such as smtp.nordvik.no:587.",
    ),
    Question("mail_from", "The address that the portal sends from", _email, _ONE_ADDRESS),
    Question(
        "smtp_password",
        "That address's password, if the server needs one",
        _line,
        "Write it on one line.",
        is_secret=True,
    ),
    Question(
        "sveve_login",
        "For SMS, a Sveve account as USER:API-PASSWORD; or empty",
        _login,
        "Write the user, a colon and the API password, or nothing.",
        is_secret=True,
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
            raise CannotStart(f"{question.source} is not valid. {question.advice}")
        echo(question.advice)
        given = None

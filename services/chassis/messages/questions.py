"""Questions that an action asks before it does something that looks like a mistake."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated, Any

from pydantic import Field

from services.chassis.messages.editing import version_of
from services.chassis.messages.refusal import FieldError, InvalidRequest
from services.chassis.messages.texts import OneLine
from services.chassis.messages.wire import Message

Fingerprints = Annotated[
    list[Annotated[str, Field(max_length=400), OneLine]], Field(max_length=500)
]


class Confirmable(Message):
    """Base class of the requests that may be refused with questions."""

    confirmed: Fingerprints | None = None
    """The `question` of each error that the user has confirmed. Send it even if it is empty:
    without it, a request gets only the checks of release 0.5.
    """


@dataclass(frozen=True)
class Question:
    """Something that the user must confirm, if `about` is not empty or false."""

    check: str
    about: object
    """The facts that are asked about. If they change, the question is asked again."""
    error: FieldError | None = None
    """The error to refuse with, if it is not just the check's name."""

    @property
    def fingerprint(self) -> str:
        return f"{self.check}:{version_of({'about': self.about})}"

    def as_error(self, default_field: str, facts: Mapping[str, Any]) -> FieldError:
        error = self.error or FieldError(field="", code=self.check)
        place = error.field or default_field
        return FieldError(field=place, code=error.code, facts={**error.facts, **facts})


@dataclass
class Checks:
    """The checks that a request gets, and the questions that it has confirmed or left open.

    By default every check applies and nothing is confirmed, as when the portal acts by itself.
    """

    confirmed: frozenset[str] = frozenset()
    only: frozenset[str] | None = None
    """The checks of a request of an earlier release; None for all."""
    open: list[FieldError] | None = None
    """The open questions so far; None to refuse at the first ones."""

    def apply(self, check: str) -> bool:
        """Return whether the request gets this check."""
        return self.only is None or check in self.only

    def ask(self, *questions: Question) -> bool:
        """Return whether none of the questions is open. If one is, the request will be refused."""
        left = [
            each
            for each in questions
            if each.about and self.apply(each.check) and each.fingerprint not in self.confirmed
        ]
        if self.open is not None:
            self.open += [x.as_error("confirmed", {"question": x.fingerprint}) for x in left]
        elif left:
            raise InvalidRequest(errors=[each.as_error("sure", {}) for each in left])
        return not left

    def has_confirmed(self, check: str) -> bool:
        """Return whether the request confirms a question of this check, or does not get it."""
        return not self.apply(check) or any(x.startswith(f"{check}:") for x in self.confirmed)

    def ensure_none_open(self) -> None:
        """Raise InvalidRequest with every open question."""
        if self.open:
            raise InvalidRequest(errors=self.open)

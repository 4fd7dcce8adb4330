"""Questions that an action asks before it does something that looks like a mistake."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated, Any

from pydantic import Field

from services.chassis.messages.editing import version_of
from services.chassis.messages.refusal import FieldError
from services.chassis.messages.texts import OneLine
from services.chassis.messages.wire import Message

Fingerprints = Annotated[
    list[Annotated[str, Field(max_length=400), OneLine]], Field(max_length=500)
]


class Confirmable(Message):
    """Base class of the requests that may be refused with questions."""

    confirmed: Fingerprints | None = None
    """The `question` of each error that the user has confirmed. A request with neither this
    field, which may be empty, nor `version_token` gets only the checks of release 0.5.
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

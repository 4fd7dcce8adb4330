"""Questions that an action asks before it does something that looks like a mistake."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated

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

    confirmed: Fingerprints = []
    """The `question` of each error that the user has confirmed."""

    @property
    def confirmed_keys(self) -> frozenset[str]:
        return frozenset(self.confirmed)


def confirming[R: Message](request: R, errors: Sequence[FieldError]) -> R | None:
    """Return the request with the questions confirmed; None unless the errors are all questions."""
    asked = [each.facts.get("fingerprint") for each in errors]
    if not asked or None in asked or not isinstance(request, Confirmable):
        return None
    return request.model_copy(update={"confirmed": [*request.confirmed, *asked]})


@dataclass(frozen=True)
class Question:
    """Something that the user must confirm, if `about` is not empty or false."""

    check: str
    about: object
    """The facts that are asked about. If they change, the question is asked again."""
    error: FieldError | None = None
    """The error to refuse with, if it is not just the check's name."""
    key: str = ""
    """The fingerprint, if a view already shows one with which to confirm in advance."""

    @property
    def fingerprint(self) -> str:
        return self.key or f"{self.check}:{version_of({'about': self.about})}"

    def as_error(self) -> FieldError:
        error = self.error or FieldError(field="", code=self.check)
        facts = {**error.facts, "fingerprint": self.fingerprint}
        return FieldError(field=error.field or "confirmed", code=error.code, facts=facts)

"""The interface of a span, which is also its implementation while tracing is off."""

from __future__ import annotations

from collections.abc import Mapping
from types import TracebackType
from typing import Literal, Self

Kind = Literal["INTERNAL", "SERVER", "CLIENT", "PRODUCER", "CONSUMER"]
Attributes = Mapping[str, str | int]


class Span:
    """A context manager that times its block. Never pass it user input or an exception's text.

    An exception that leaves the block marks the span as failed, with the exception's type only.
    """

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        return

    def responded(self, route: str, status: int) -> None:
        """Record an HTTP route template and status. Either is empty or 0 if there is none."""

    def refused(self, code: str, kind: str) -> None:
        """Record a call's refusal. Only the kind `unavailable` is a failure of the system."""

    def attempted(self, outcome: str, *, failed: bool) -> None:
        """Record the outcome of a request to an SMS, mail or telephony provider."""


NO_SPAN = Span()

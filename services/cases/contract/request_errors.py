"""Errors about requests for more time and for takeovers."""

from __future__ import annotations

from services.chassis.messages import Refusal


class FirmRequestNotFound(Refusal):
    """The request does not exist, or the caller may not act on it; the error hides which."""

    kind = "not_found"


class FirmRequestSettled(Refusal):
    """The request is no longer waiting; facts: `state`."""


class AlreadyRequested(Refusal):
    """The same request is waiting, or was refused."""


class NoMatchingCase(Refusal):
    """No open case matches both the number and the proof. The attempt is counted."""

    kind = "invalid"
    keeps = True


class TooManyTakeovers(Refusal):
    """The firm has used its takeover attempts for the last 24 hours."""

    kind = "too_many"

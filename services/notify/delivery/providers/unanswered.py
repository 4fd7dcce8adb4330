"""Outcomes of HTTP requests that got no response, or were rate limited."""

from __future__ import annotations

from collections.abc import Mapping

import requests

from services.notify.delivery.rules.outcome import NotTaken, Unknown

LONGEST_RETRY_AFTER = 3600


def rate_limited(problem: str, headers: Mapping[str, str]) -> NotTaken:
    """Return the outcome of a 429, with its `Retry-After` if that is given in seconds."""
    seconds = headers.get("Retry-After", "")
    wait = min(int(seconds), LONGEST_RETRY_AFTER) if seconds.isdecimal() else 0
    return NotTaken(problem, retry_after=wait)


def classify_exception(problem: Exception) -> NotTaken | Unknown:
    """Return `NotTaken` if the request was certainly never sent, and `Unknown` otherwise."""
    if isinstance(problem, requests.ConnectTimeout) or _never_connected(problem):
        return NotTaken("not reached")
    return Unknown("answer lost")


def _never_connected(problem: Exception) -> bool:
    """Return whether the connection failed: no route, refused, or unknown host."""
    if not isinstance(problem, requests.ConnectionError):
        return False
    cause = problem.args[0] if problem.args else None
    reason = getattr(cause, "reason", cause)
    return type(reason).__name__ in {"NewConnectionError", "NameResolutionError"}

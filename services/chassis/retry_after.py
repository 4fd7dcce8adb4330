"""Backoff after a failed request to an external web service."""

from __future__ import annotations

from email.utils import parsedate_to_datetime

import requests

from services.chassis import clock

MAX_SECONDS = 300.0


def pause_after(problem: Exception, shortest: float) -> float:
    """Return the seconds of the response's `Retry-After` (RFC 9110, 10.2.3), within bounds."""
    response = problem.response if isinstance(problem, requests.HTTPError) else None
    header = "" if response is None else response.headers.get("Retry-After", "")
    try:
        if header.isdecimal():
            seconds = float(header)
        else:
            seconds = (parsedate_to_datetime(header) - clock.now()).total_seconds()
    except (ValueError, TypeError):
        return shortest
    return min(max(seconds, shortest), MAX_SECONDS)

"""Parsing of `Retry-After` as seconds, as a date, and when invalid."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest
import requests

from services.chassis import clock
from services.chassis.http_client import pause_after


@pytest.mark.parametrize(
    ("header", "seconds"),
    [("1", 10), ("60", 60), ("86400", 300), ("Mon, 02 Mar 2026 08:02:00 GMT", 120), ("soon", 10)],
)
def test_the_pause_follows_the_header_within_bounds(
    header: str, seconds: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clock, "now", lambda: datetime(2026, 3, 2, 8, tzinfo=UTC))
    response = requests.Response()
    response.headers["Retry-After"] = header
    assert pause_after(requests.HTTPError(response=response), 10) == seconds

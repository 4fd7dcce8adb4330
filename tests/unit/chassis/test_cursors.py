"""Encoding and validation of pagination cursors."""

from __future__ import annotations

from base64 import urlsafe_b64encode
from datetime import UTC, datetime

import pytest

from services.chassis.db import cursors
from services.chassis.messages import InvalidRequest

AT = datetime(2026, 3, 1, 12, tzinfo=UTC)


def test_cursor_round_trips() -> None:
    assert cursors.read_time(cursors.write(AT, "firm")) == (AT, "firm")
    assert cursors.read_time("") is None


@pytest.mark.parametrize("cursor", ["x", "bm90IGpzb24=", "WzEsMl0=", "WzFd", "æ"])
def test_malformed_cursor_is_an_invalid_request(cursor: str) -> None:
    with pytest.raises(InvalidRequest):
        cursors.read_time(cursor)


@pytest.mark.parametrize("at", ["2026-03-01T12:00:00", "noon"])
def test_naive_or_invalid_time_is_a_field_error(at: str) -> None:
    with pytest.raises(InvalidRequest) as refused:
        cursors.read_time(cursors.write(at, "firm"))
    assert [(each.field, each.code) for each in refused.value.errors] == [
        ("cursor", "cursor_invalid")
    ]


@pytest.mark.parametrize("words", [b'["2026-03-01T12:00:00Z"]', b'["2026-03-01T12:00:00Z", 7]'])
def test_missing_or_non_string_part_is_an_invalid_request(words: bytes) -> None:
    with pytest.raises(InvalidRequest):
        cursors.read_time(urlsafe_b64encode(words).decode())

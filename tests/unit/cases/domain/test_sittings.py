"""Grouping a draft's saves into restorable versions."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

import pytest

from services.cases.domain.draft_history import group_into_versions

NOON = datetime(2026, 3, 2, 12, tzinfo=UTC)


@dataclass(frozen=True)
class Save:
    """A save's author, time and page."""

    by_id: str
    at: datetime
    page: str = ""
    before: dict[str, str] = field(default_factory=dict)
    after: dict[str, str] = field(default_factory=dict)


@pytest.mark.parametrize(
    ("by_id", "minutes", "versions"), [("nora", 9, 1), ("nora", 10, 2), ("odd", 1, 2)]
)
def test_pause_or_another_author_starts_a_new_version(
    by_id: str, minutes: int, versions: int
) -> None:
    saves = [Save("nora", NOON), Save(by_id, NOON + timedelta(minutes=minutes))]
    assert len(group_into_versions(saves)) == versions

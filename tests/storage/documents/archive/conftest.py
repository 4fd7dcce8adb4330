"""A received case whose entries are handed over to a folder."""

from __future__ import annotations

from pathlib import Path

import pytest

from services.cases.contract.events.life import CaseAssigned
from services.chassis.objects import ObjectStore
from services.identity.contract.events.utilities import UtilityConfigured
from tests.storage.documents.archive.driver import Driver
from tests.storage.documents.stories import UTILITY, about, consume, created


@pytest.fixture
def driver(store: ObjectStore, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Driver:
    """An open case without entries. The hand-over is off."""
    names = {"name": "Nordvik vann", "short_name": "Nordvik", "duty_phone": "+4712345678"}
    consume(UtilityConfigured(utility_id=UTILITY, training=False, **names), created())
    consume(CaseAssigned(**about(4, "in_progress")))
    (tmp_path / "archive").mkdir()
    return Driver(store, tmp_path / "archive", monkeypatch)

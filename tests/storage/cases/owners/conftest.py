"""The owner's tests run on Monday 7 September 2026, and can read the links that are sent."""

from __future__ import annotations

import pytest

from services.cases.owners import links
from tests.storage.cases.ordering import MONDAY


@pytest.fixture(autouse=True)
def unsealed_links(driver, monkeypatch):
    driver.at(MONDAY)
    monkeypatch.setattr(links, "seal", str)

"""The meter tests run on Monday 7 September 2026."""

from __future__ import annotations

import pytest

from tests.storage.cases.ordering import MONDAY


@pytest.fixture(autouse=True)
def monday(driver):
    driver.at(MONDAY)

"""The form for the advance notice of a repair order."""

from __future__ import annotations

import re
from datetime import UTC, datetime

import pytest

pytestmark = pytest.mark.anyio


async def test_the_form_suggests_three_weeks_to_comment(as_staff, set_clock):
    set_clock(datetime(2026, 9, 1, 10, tzinfo=UTC))
    page = (await as_staff.get("/nytt-palegg")).text
    assert re.search(r'name="respond_by"[^>]* value="2026-09-22"', page)

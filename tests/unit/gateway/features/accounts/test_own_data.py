"""The download of a user's personal data while a service is unavailable."""

from __future__ import annotations

import pytest

from services.identity.contract.operations.privacy import ExportMe

pytestmark = pytest.mark.anyio


async def test_an_incomplete_export_must_be_confirmed(as_firm, bus):
    bus.answer(ExportMe, ExportMe.reply_type().model_construct())
    assert (await as_firm.get("/min-side/mine-data.json")).status_code == 503
    confirmed = await as_firm.get("/min-side/mine-data.json?likevel=1")
    assert "mine-data-ufullstendig.json" in confirmed.headers["content-disposition"]

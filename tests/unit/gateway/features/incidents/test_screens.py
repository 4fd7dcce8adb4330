"""Secret URLs of wall screens are protected against guessing."""

from __future__ import annotations

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal
from services.identity.contract.operations.screens import CheckScreen
from services.notify.contract.operations.incidents import ListIncidents
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio


async def test_wrong_screen_urls_are_rate_limited(staff_client: AsyncClient, bus: Bus) -> None:
    bus.answer(CheckScreen, RemoteRefusal("ScreenNotFound", "not_found"))
    output = [(await staff_client.get(f"/tavle/gjettet{guess}")).status_code for guess in range(40)]
    assert (output[0], output[-1]) == (404, 429)
    assert len(bus.of(CheckScreen)) == output.count(404)
    assert bus.of(ListIncidents) == []

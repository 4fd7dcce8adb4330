"""A rate-limited client gets a small cached page that needs no service call."""

from __future__ import annotations

import pytest
from fastapi import FastAPI
from httpx import AsyncClient

from gateway.platform.limits.caller_rates import CallerRates
from gateway.settings import GatewaySettings
from gateway.ui import rendering
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
WORDS = {"nb": "Vent litt", "nn": "Vent litt", "en": "Wait"}


@pytest.fixture
def portals(
    app: FastAPI, client: AsyncClient, staff_client: AsyncClient, settings: GatewaySettings
) -> tuple[AsyncClient, AsyncClient]:
    """Provide anonymous clients of both portals, limited to one page a minute."""
    few = settings.model_copy(update={"strangers_reads_at_once": 1, "strangers_reads_a_minute": 1})
    app.state.gateway.rates = CallerRates(few)
    return client, staff_client


@pytest.mark.parametrize("language", ["nb", "nn", "en"])
async def test_a_flood_of_pages_costs_no_call_and_one_rendering(
    portals: tuple[AsyncClient, AsyncClient],
    bus: Bus,
    monkeypatch: pytest.MonkeyPatch,
    language: str,
) -> None:
    client, staff_client = portals
    headers = {"Accept-Language": language}
    await client.get("/hjelp", headers=headers)
    first = await client.get("/hjelp", headers=headers)
    assert first.status_code == 429
    assert "retry-after" in first.headers
    assert f'lang="{language}"' in first.text
    assert WORDS[language] in first.text
    assert 'href="tel:+4712345678"' in first.text
    await staff_client.get("/hjelp", headers=headers)

    bus.asked.clear()
    monkeypatch.setattr(rendering, "environment", None)
    for each in portals:
        flooded = await each.get("/hjelp", headers=headers)
        assert (flooded.status_code, flooded.headers["content-language"]) == (429, language)
    assert bus.asked == []

"""A firm's start page: the introduction for new users, and pending tasks."""

from __future__ import annotations

from datetime import timedelta

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.overview import GetOverview
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage
from services.chassis import clock
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.types.login import CheckedSession
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(
    ("is_new", "address", "shown"),
    [(True, "/saker", True), (True, "/hjelp", False), (False, "/saker", False)],
)
async def test_introduction_is_shown_only_to_new_users_on_the_start_page(
    client: AsyncClient, bus: Bus, address: str, *, is_new: bool, shown: bool
) -> None:
    later = clock.now() + timedelta(hours=1)
    session = CheckedSession(
        token="token",
        actor=KARI,
        session_id=KARI.session_id,
        portal="contractor",
        idle_until=later,
        ends_at=later,
        introduce=is_new,
    )
    bus.answer(CheckSession, session)
    bus.answer(ListCases, CasePage(items=[]))
    page = await client.get(address, headers=by_cookie("kari"))
    assert (page.status_code, "wrap introduction" in page.text) == (200, shown)


@pytest.mark.parametrize(("query", "asked"), [("", 1), ("?q=storgata", 0), ("?cursor=next", 0)])
async def test_pending_tasks_load_only_on_the_first_unfiltered_page(
    client: AsyncClient, bus: Bus, query: str, asked: int
) -> None:
    bus.open_session("kari", KARI)
    bus.answer(ListCases, CasePage(items=[]))
    page = await client.get(f"/saker{query}", headers=by_cookie("kari"))
    assert (page.status_code, len(bus.of(GetOverview))) == (200, asked)

"""Session lookups are cached, and ending a session evicts it immediately."""

from __future__ import annotations

import asyncio

import pytest
from httpx import AsyncClient

from gateway.platform.rpc import RemoteRefusal, ServiceUnavailable
from gateway.platform.session.check import SessionCheck
from services.cases.contract.operations.reading import ListCases
from services.chassis import clock
from services.identity.contract.events.firms import FirmMerged
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.operations.sessions import CheckSession
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio


@pytest.fixture
def check(bus: Bus) -> SessionCheck:
    bus.open_session("kari", KARI)
    check = SessionCheck(bus)  # type: ignore[arg-type]  # fake RPC client
    bus.events(check.on_event)
    return check


async def test_many_requests_share_one_lookup(check: SessionCheck, bus: Bus) -> None:
    await asyncio.gather(*(check.check("kari", "contractor") for _ in range(20)))
    await check.check("kari", "contractor")
    assert len(bus.of(CheckSession)) == 1


async def test_cached_session_expires(
    check: SessionCheck, bus: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    await check.check("kari", "contractor")
    later = clock.monotonic() + 3.1
    monkeypatch.setattr(clock, "monotonic", lambda: later)
    await check.check("kari", "contractor")
    assert len(bus.of(CheckSession)) == 2


async def test_an_ended_session_is_refused_at_once(check: SessionCheck, bus: Bus) -> None:
    await check.check("kari", "contractor")
    bus.end_session("kari")
    bus.deliver(
        SessionEnded(
            person_id="kari", session_id="session-kari", portal="contractor", why="logged_out"
        )
    )
    with pytest.raises(RemoteRefusal, match="SessionEnded"):
        await check.check("kari", "contractor")


async def test_firm_merge_updates_cached_sessions_at_once(check: SessionCheck, bus: Bus) -> None:
    await check.check("kari", "contractor")
    bus.open_session("kari", KARI.model_copy(update={"firm_id": "larger"}))
    for merged, acts_for in (("another", KARI.firm_id), (KARI.firm_id, "larger")):
        bus.deliver(FirmMerged.model_construct(firm_id=merged, into="larger"))
        assert (await check.check("kari", "contractor")).actor.firm_id == acts_for


async def test_an_open_stream_keeps_no_idle_session_alive(check: SessionCheck, bus: Bus) -> None:
    await check.check("kari", "contractor", passive=True)
    await check.check("kari", "contractor", passive=True)
    await check.check("kari", "contractor")
    assert [requested.request.passive for requested in bus.of(CheckSession)] == [True, False]


@pytest.mark.parametrize("marker", [{"X-Unattended": "1"}, {"Accept": "text/event-stream"}])
async def test_background_request_does_not_extend_the_session(
    client: AsyncClient, bus: Bus, marker: dict[str, str]
) -> None:
    bus.open_session("kari", KARI)
    headers = by_cookie("kari", csrf=False)
    await client.get("/saker", headers=headers | marker)
    await client.get("/saker", headers=headers)
    assert [requested.request.passive for requested in bus.of(CheckSession)] == [True, False]


@pytest.mark.parametrize(
    ("failure", "code"),
    [
        (RemoteRefusal("InvalidRequest", "invalid"), "SignInNeeded"),
        (ServiceUnavailable("identity"), "OutOfService"),
    ],
)
async def test_an_unverified_session_reaches_only_public_pages(as_firm, bus, failure, code):
    bus.answer(CheckSession, failure)
    assert (await as_firm.get("/api/v1/cases")).json()["code"] == code
    assert not bus.of(ListCases)
    assert (await as_firm.get("/personvern")).status_code == 200


async def test_a_page_warns_before_an_idle_session_ends(as_firm):
    assert 'id="idle"' in (await as_firm.get("/personvern")).text

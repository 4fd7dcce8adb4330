"""What the gateway admits and refuses under overload. See docs/performance.md."""

from __future__ import annotations

import asyncio
from contextlib import ExitStack

import pytest

from gateway.platform.limits import admission
from gateway.platform.limits.admission import MIN_CALLS, Admission
from services.cases.contract.operations.overview import MarkCaseSeen
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage
from services.chassis import clock
from services.chassis.messages import Nothing
from services.notify.contract.operations.incidents import ListIncidents
from tests.unit.gateway.people import KARI, SIGRID, by_cookie

pytestmark = pytest.mark.anyio


@pytest.fixture(autouse=True)
def _no_deadlines(monkeypatch):
    """Let no call stop counting, and no request give up, because the machine is slow."""
    monkeypatch.setattr(admission, "SLOW_SECONDS", 600)
    monkeypatch.setattr(admission, "MAX_WAIT_SECONDS", 600)


def start_calls(gate, count=MIN_CALLS):
    calls = [ExitStack() for _ in range(count)]
    for each in calls:
        each.enter_context(gate.call())
    return calls


@pytest.fixture
async def overloaded(bus, monkeypatch):
    monkeypatch.setattr(admission, "MAX_WAIT_SECONDS", 0.01)
    bus.open_session("kari", KARI)
    calls = start_calls(bus.admission)
    yield
    for each in calls:
        each.close()


async def test_a_page_is_admitted_before_a_background_request_that_came_first():
    gate = Admission()
    calls = start_calls(gate)
    assert not gate.try_admit()
    waiting = [asyncio.create_task(gate.wait(background=each)) for each in (True, False)]
    await asyncio.sleep(0)

    calls[0].close()
    done, _ = await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
    assert waiting[1] in done
    assert await asyncio.gather(*waiting) == [True, True]


async def test_more_is_admitted_while_the_services_reply_faster(monkeypatch):
    gate, now = Admission(), clock.monotonic()
    monkeypatch.setattr(clock, "monotonic", lambda: now)
    for each in start_calls(gate, 1000):
        each.close()
    calls = start_calls(gate, 2 * MIN_CALLS)
    assert gate.try_admit()

    now += 10
    assert (len(calls), gate.try_admit()) == (2 * MIN_CALLS, False)


async def test_calls_to_a_hung_service_stop_blocking_others(monkeypatch):
    monkeypatch.setattr(admission, "SLOW_SECONDS", 0.01)
    gate = Admission()
    calls = start_calls(gate)

    assert (len(calls), gate.try_admit()) == (MIN_CALLS, False)
    assert await gate.wait(background=False)


@pytest.mark.usefixtures("overloaded")
async def test_a_refused_page_shows_the_duty_number_and_reloads_itself(client, bus):
    bus.asked.clear()
    page = await client.get("/saker", headers=by_cookie("kari"))

    assert (page.status_code, bus.asked) == (503, [])
    assert page.headers["Refresh"] == page.headers["Retry-After"]
    assert "tel:+4712345678" in page.text
    answer = await client.get("/api/v1/cases", headers=by_cookie("kari"))
    assert (answer.json()["code"], "Retry-After" in answer.headers) == ("Overloaded", True)


@pytest.mark.usefixtures("overloaded")
async def test_submissions_and_emergencies_are_never_refused(client, staff_client, bus):
    bus.answer(MarkCaseSeen, Nothing())
    officer = SIGRID.model_copy(update={"roles": frozenset({"duty_officer"})})
    bus.open_session("duty", officer, "operator")
    headers = by_cookie("kari") | {"Idempotency-Key": "1"}

    assert (await client.post("/api/v1/cases/c/seen", headers=headers)).is_success
    assert (await client.get("/akutt")).status_code == 200
    await staff_client.get("/api/v1/operator/incidents", headers=by_cookie("duty"))
    assert len(bus.of(ListIncidents)) == 1


@pytest.mark.parametrize("has_left", [True, False])
async def test_a_request_whose_client_has_left_is_dropped(app, bus, has_left):
    bus.open_session("kari", KARI)
    bus.answer(ListCases, CasePage(items=[]))
    calls, received = start_calls(bus.admission), asyncio.Queue()
    for kind in ("http.request", "http.disconnect")[: 1 + has_left]:
        received.put_nowait({"type": kind})
    headers = [(b"host", b"localhost:8000"), (b"cookie", b"__Host-session=kari")]
    scope = {"type": "http", "method": "GET", "scheme": "http", "path": "/api/v1/cases"}
    scope |= {"query_string": b"", "headers": headers, "client": ("127.0.0.1", 1)}
    asyncio.get_running_loop().call_soon(calls[0].close)

    await app(scope, received.get, asyncio.Queue().put)
    assert len(bus.of(ListCases)) == (0 if has_left else 1)

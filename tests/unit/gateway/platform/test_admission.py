"""What the gateway admits and refuses under overload. See docs/performance.md."""

from __future__ import annotations

import asyncio

import pytest

from gateway.platform.limits import admission
from gateway.platform.limits.admission import MIN_READS, Admission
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
    """Let no read stop counting, and no request give up, because the machine is slow."""
    monkeypatch.setattr(admission, "SLOW_SECONDS", 600)
    monkeypatch.setattr(admission, "MAX_WAIT_SECONDS", 600)


def start_reads(gate, count=MIN_READS):
    """Return the functions that end the reads, and None for each that was not admitted."""
    return [gate.try_admit() for _ in range(count)]


@pytest.fixture
async def overloaded(app, bus, monkeypatch):
    monkeypatch.setattr(admission, "MAX_WAIT_SECONDS", 0.01)
    bus.open_session("kari", KARI)
    reads = start_reads(app.state.gateway.admission)
    yield
    for end in reads:
        end()


async def test_a_page_is_admitted_before_a_background_request_that_came_first():
    gate = Admission()
    reads = start_reads(gate)
    assert not gate.try_admit()
    waiting = [asyncio.create_task(gate.wait(background=each)) for each in (True, False)]
    await asyncio.sleep(0)

    reads[0]()
    done, _ = await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
    assert done == {waiting[1]}
    reads[1]()
    assert all(await asyncio.gather(*waiting))


async def test_more_is_admitted_while_the_services_reply_faster(monkeypatch):
    gate, now = Admission(), clock.monotonic()
    monkeypatch.setattr(clock, "monotonic", lambda: now)
    for _ in range(1000):
        gate.try_admit()()
    assert all(start_reads(gate, 2 * MIN_READS))

    now += 10
    assert not gate.try_admit()


async def test_reads_from_a_hung_service_stop_blocking_others(monkeypatch):
    monkeypatch.setattr(admission, "SLOW_SECONDS", 0.01)
    gate = Admission()
    start_reads(gate)

    assert not gate.try_admit()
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
    reads, received = start_reads(app.state.gateway.admission), asyncio.Queue()
    for kind in ("http.request", "http.disconnect")[: 1 + has_left]:
        received.put_nowait({"type": kind})
    headers = [(b"host", b"localhost:8000"), (b"cookie", b"__Host-session=kari")]
    scope = {"type": "http", "method": "GET", "scheme": "http", "path": "/api/v1/cases"}
    scope |= {"query_string": b"", "headers": headers, "client": ("127.0.0.1", 1)}
    asyncio.get_running_loop().call_later(0.05, reads[0])

    await app(scope, received.get, asyncio.Queue().put)
    assert len(bus.of(ListCases)) == (0 if has_left else 1)


async def test_a_read_counts_until_its_response_begins(app, client, bus):
    bus.open_session("kari", KARI)
    gate, had_room = app.state.gateway.admission, []
    bus.answer(ListCases, lambda _: had_room.append(gate.try_admit()) or CasePage(items=[]))
    start_reads(gate, MIN_READS - 1)

    assert (await client.get("/api/v1/cases", headers=by_cookie("kari"))).is_success
    assert had_room == [None]
    assert gate.try_admit()


async def test_a_refused_form_is_not_reloaded_by_the_browser(overloaded, as_firm):
    refused = await as_firm.post("/saker/case-1/skjema/form", headers={"X-Unattended": "1"})
    assert (refused.status_code, refused.headers.get("refresh")) == (503, None)

"""Server-sent event streams: recipients, coalescing and termination."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest
from fastapi import FastAPI

from gateway.platform.live.feed import feed
from gateway.platform.live.stream import MAX_PENDING, Stream
from gateway.platform.live.streams import Streams
from gateway.platform.live.topics import CaseAudience, case_note
from gateway.platform.rpc import RemoteRefusal, ServiceUnavailable
from gateway.platform.session import Caller
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import Gateway
from services.cases.contract.events.freezes import FreezeChanged
from services.cases.contract.events.life import CaseCreated
from services.cases.contract.operations.reading import GetCaseForStream
from services.cases.contract.types.parties import FirmRef
from services.chassis import clock
from services.chassis.messages import Actor
from services.documents.contract.events import DocumentUploaded
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.operations.sessions import CheckSession
from services.notify.contract.events.incidents import IncidentReported
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, OLA, SIGRID

pytestmark = pytest.mark.anyio


@pytest.fixture
def gateway(app: FastAPI) -> Gateway:
    gateway: Gateway = app.state.gateway
    return gateway


async def caller_of(gateway: Gateway, bus: Bus, actor: Actor) -> Caller:
    portal = "operator" if actor.audience == "operator" else "contractor"
    bus.open_session(actor.user_id, actor, portal)
    return Caller(
        services=gateway.services,
        portal=portal,
        default_utility="fjordby",
        language="nb",
        trace="trace",
        key="key",
        address="",
        device="",
        secret=actor.user_id,
        session=await gateway.part(SessionCheck).check(actor.user_id, portal),
    )


async def stream_of(gateway: Gateway, bus: Bus, actor: Actor) -> Stream:
    return gateway.part(Streams).open(await caller_of(gateway, bus, actor))


def created(status: str = "draft") -> CaseCreated:
    return CaseCreated(
        case_id="case-1",
        revision=1,
        number=None,
        type="RORM",
        type_title={"nb": "Rørleggermelding"},
        title="",
        status=status,
        waiting_on="firm",
        firm=FirmRef(firm_id="firm-1", name="Rør AS", orgnr="311153056"),
        contact=None,
        caseworker=None,
        place="",
    )


def uploaded() -> DocumentUploaded:
    return DocumentUploaded(
        case_id="case-1", document_id="d", filename="a.pdf", kind="FOTO", size=1
    )


async def test_draft_event_reaches_only_its_firm(gateway: Gateway, bus: Bus) -> None:
    kari, ola, sigrid = [await stream_of(gateway, bus, who) for who in (KARI, OLA, SIGRID)]
    bus.deliver(created(), sequence=4)
    assert kari.taken() == [case_note("case-1", 4)]
    assert kari.taken() == []
    assert ola.taken() == []
    assert sigrid.taken() == []


async def test_submitted_case_event_also_reaches_staff(gateway: Gateway, bus: Bus) -> None:
    kari, ola, sigrid = [await stream_of(gateway, bus, who) for who in (KARI, OLA, SIGRID)]
    bus.deliver(created("received"))
    assert [len(stream.taken()) for stream in (kari, ola, sigrid)] == [1, 0, 1]


@pytest.mark.parametrize("actor", [SIGRID, KARI], ids=["staff", "the same firm"])
async def test_another_utility_receives_nothing(gateway: Gateway, bus: Bus, actor: Actor) -> None:
    elsewhere = actor.model_copy(update={"utility": "ovingsvann"})
    stream = await stream_of(gateway, bus, elsewhere)
    bus.deliver(created("received"))
    bus.deliver(uploaded())
    bus.deliver(IncidentReported(reference="A-222222", severity=1))
    assert (stream.taken(), dict(stream.unresolved)) == ([], {})


async def test_burst_of_events_for_one_case_is_coalesced(gateway: Gateway, bus: Bus) -> None:
    stream = await stream_of(gateway, bus, KARI)
    for sequence in range(1, 6):
        bus.deliver(created(), sequence=sequence)
    assert stream.taken() == [case_note("case-1", 5)]


async def test_slow_reader_gets_a_resync(gateway: Gateway, bus: Bus) -> None:
    stream = await stream_of(gateway, bus, KARI)
    for number in range(MAX_PENDING + 1):
        stream.push(case_note(f"case-{number}", 1))
    assert [note.name for note in stream.taken()] == ["resync"]


async def test_freeze_reaches_everyone_and_an_incident_only_staff(
    gateway: Gateway, bus: Bus
) -> None:
    kari, sigrid = [await stream_of(gateway, bus, who) for who in (KARI, SIGRID)]
    now = clock.now()
    bus.deliver(
        FreezeChanged(
            freeze_id="f", revision=1, starts_at=now, ends_at=now, blocks=[], reason={},
            state="active",
        )
    )  # fmt: skip
    bus.deliver(IncidentReported(reference="A-222222", severity=1))
    assert [note.name for note in kari.taken()] == ["notices"]
    assert [note.name for note in sigrid.taken()] == ["notices", "incident"]


async def test_a_files_case_is_looked_up_once_as_the_subscriber(gateway: Gateway, bus: Bus) -> None:
    """A newly started gateway has received no events about older cases."""
    ola = await stream_of(gateway, bus, OLA)
    bus.answer(GetCaseForStream, RemoteRefusal("CaseNotFound", "not_found"))
    bus.deliver(uploaded())
    assert list(ola.unresolved) == ["case-1"]
    texts = feed(gateway, ola)
    await opening(texts)
    gateway.part(Streams).learn("case-2", CaseAudience("firm-2", "fjordby", draft=True))
    ola.push(case_note("case-2", 1))
    assert b"case-2" in await anext(texts)
    assert [requested.token for requested in bus.of(GetCaseForStream)] == ["token of Kari Rør"]
    await texts.aclose()


async def test_failed_case_lookup_is_retried(gateway: Gateway, bus: Bus) -> None:
    kari = await stream_of(gateway, bus, KARI)
    bus.answer(GetCaseForStream, ServiceUnavailable("cases"))
    bus.deliver(uploaded())
    texts = feed(gateway, kari)
    await opening(texts)
    kari.push(case_note("case-2", 1))
    assert b"case-2" in await anext(texts)
    assert list(kari.unresolved) == ["case-1"]
    await texts.aclose()


async def opening(texts: AsyncIterator[bytes]) -> None:
    """Consume and check the preamble of a stream."""
    assert (await anext(texts)).startswith(b"retry: ")
    assert (await anext(texts)).startswith(b"event: version\ndata: ")


async def test_a_stream_says_why_it_ends(gateway: Gateway, bus: Bus) -> None:
    stream = await stream_of(gateway, bus, KARI)
    texts = feed(gateway, stream)
    await opening(texts)
    bus.deliver(
        SessionEnded(
            person_id="kari", session_id="session-kari", portal="contractor", why="logged_out"
        )
    )
    assert await anext(texts) == b'event: end\ndata: {"why": "signed_out"}\n\n'
    assert [text async for text in texts] == []


async def test_stream_ends_when_its_session_is_invalid(gateway: Gateway, bus: Bus) -> None:
    stream = await stream_of(gateway, bus, KARI)
    texts = feed(gateway, stream)
    await opening(texts)
    bus.end_session("kari")
    gateway.part(SessionCheck).invalidate("kari", "contractor")
    stream.push(case_note("case-1", 1))
    assert await anext(texts) == b'event: end\ndata: {"why": "signed_out"}\n\n'
    await texts.aclose()


async def test_switching_firm_ends_the_stream(gateway: Gateway, bus: Bus) -> None:
    stream = await stream_of(gateway, bus, KARI)
    texts = feed(gateway, stream)
    await opening(texts)
    bus.open_session("kari", KARI.model_copy(update={"firm_id": "firm-9"}))
    gateway.part(SessionCheck).invalidate("kari", "contractor")
    stream.push(case_note("case-1", 1))
    assert await anext(texts) == b'event: end\ndata: {"why": "acting_changed"}\n\n'
    await texts.aclose()


async def test_browser_is_asked_to_reconnect_while_identity_is_down(
    gateway: Gateway, bus: Bus
) -> None:
    stream = await stream_of(gateway, bus, KARI)
    texts = feed(gateway, stream)
    await opening(texts)
    bus.answer(CheckSession, ServiceUnavailable("identity"))
    gateway.part(SessionCheck).invalidate("kari", "contractor")
    stream.push(case_note("case-1", 1))
    assert await anext(texts) == b'event: end\ndata: {"why": "unavailable"}\n\n'
    await texts.aclose()


async def test_new_stream_replaces_the_old_one(gateway: Gateway, bus: Bus) -> None:
    old = await stream_of(gateway, bus, KARI)
    new = await stream_of(gateway, bus, KARI)
    assert (old.ended, new.ended) == ("replaced", "")
    gateway.part(Streams).close(old)
    bus.deliver(created())
    assert new.taken()


async def test_draining_ends_all_streams(gateway: Gateway, bus: Bus) -> None:
    streams = [await stream_of(gateway, bus, who) for who in (KARI, OLA, SIGRID)]
    gateway.part(Streams).end_all("draining")
    assert {stream.ended for stream in streams} == {"draining"}


async def test_a_new_stream_replays_the_recent_events_that_concern_it(
    gateway: Gateway, bus: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    streams, began = gateway.part(Streams), clock.monotonic()

    async def replayed(actor: Actor, *, at: float, seconds: float) -> list[str]:
        monkeypatch.setattr(clock, "monotonic", lambda: began + at)
        stream = await stream_of(gateway, bus, actor)
        streams.replay(stream, seconds)
        return [note.name for note in stream.taken()]

    assert await replayed(KARI, at=0, seconds=3600) == ["resync"]
    assert await replayed(KARI, at=100, seconds=1) == []
    bus.deliver(created())
    assert await replayed(KARI, at=102, seconds=1) == ["case"]
    assert await replayed(OLA, at=102, seconds=1) == []
    assert await replayed(KARI, at=110, seconds=1) == []
    assert await replayed(OLA, at=500, seconds=450) == []
    bus.deliver(uploaded())  # evicts the first event
    assert await replayed(OLA, at=500, seconds=450) == ["resync"]
    assert await replayed(OLA, at=500, seconds=1) == []
    bus.connect()
    assert await replayed(OLA, at=500, seconds=1) == ["resync"]


async def test_an_idle_stream_checks_its_session_only_before_it_sends(gateway, bus, monkeypatch):
    monkeypatch.setattr("gateway.platform.session.check.FRESH_SECONDS", 0)
    monkeypatch.setattr("gateway.platform.live.feed.HEARTBEAT_SECONDS", 0.01)
    stream = await stream_of(gateway, bus, KARI)
    texts, checks = feed(gateway, stream), len(bus.of(CheckSession))
    await opening(texts)
    assert (await anext(texts)).startswith(b": still here")
    assert len(bus.of(CheckSession)) == checks

    bus.answer(CheckSession, RemoteRefusal("SessionEnded", "unauthenticated"))
    stream.push(case_note("case-1", 1))
    assert [text async for text in texts] == [b'event: end\ndata: {"why": "signed_out"}\n\n']


async def test_an_idle_stream_waits_15_seconds_for_its_heartbeat(gateway, bus, monkeypatch):
    stream, waits = await stream_of(gateway, bus, KARI), []
    start = int(clock.monotonic()) + 60

    async def wait(_, seconds):
        assert seconds > 0
        waits.append(seconds)

    texts = feed(gateway, stream)
    with monkeypatch.context() as patched:
        patched.setattr(clock, "monotonic", lambda: start + sum(waits))
        patched.setattr(Stream, "wait", wait)
        await opening(texts)
        assert (await anext(texts)).startswith(b": still here")
    await texts.aclose()
    assert waits == [15]

"""Streams follow a case's parties: a removed firm gets one last event."""

from __future__ import annotations

from typing import Any

import pytest
from fastapi import FastAPI

from gateway.platform.live.feed import feed
from gateway.platform.live.topics import case_note
from gateway.platform.state import Gateway
from services.cases.contract.events.dialogue import MessageSent, NoteWritten
from services.cases.contract.events.firms_on_case import (
    FirmChangedOnCase,
    PartyAnswered,
    PartyEnded,
)
from services.cases.contract.operations.reading import GetCaseForStream
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.documents.contract.events import DocumentShielded, JournalKept
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import KARI, OLA, SIGRID
from tests.unit.gateway.platform.test_streams import created, opening, stream_of, uploaded

pytestmark = pytest.mark.anyio
RIVAL = FirmRef(firm_id="firm-2", name="Rival AS", orgnr="312124718")
OWN = FirmRef(firm_id="firm-1", name="Rør AS", orgnr="311153056")
BY = PersonRef(person_id="kari", name="Kari Rør")


@pytest.fixture
def gateway(app: FastAPI) -> Gateway:
    gateway: Gateway = app.state.gateway
    return gateway


def about(**more: Any) -> dict[str, Any]:
    return {**created("in_progress").model_dump(), **more}


def accepted() -> PartyAnswered:
    output = about(parties={"firm-2": "read"}, party=RIVAL, role="PRO", accepted=True)
    return PartyAnswered(**output)


async def test_firm_receives_events_while_it_is_a_party(gateway: Gateway, bus: Bus) -> None:
    kari, ola = [await stream_of(gateway, bus, who) for who in (KARI, OLA)]
    bus.deliver(created("in_progress"), sequence=1)
    assert ola.taken() == []
    bus.deliver(accepted(), sequence=2)
    bus.deliver(uploaded(), sequence=3)
    assert ola.taken() == [case_note("case-1", 3)]
    bus.deliver(PartyEnded(**about(party=RIVAL, role="PRO")), sequence=4)
    assert ola.taken() == [case_note("case-1", 4)], "its open page is not left as it was"
    bus.deliver(uploaded(), sequence=5)
    assert ola.taken() == []
    assert kari.taken() == [case_note("case-1", 5)]


async def test_former_firm_receives_only_its_removal(gateway: Gateway, bus: Bus) -> None:
    kari, ola = [await stream_of(gateway, bus, who) for who in (KARI, OLA)]
    bus.deliver(created("in_progress"), sequence=1)
    bus.deliver(FirmChangedOnCase(**about(firm=RIVAL, former=OWN, reason="Byttet")), sequence=2)
    assert kari.taken() == [case_note("case-1", 2)]
    bus.deliver(uploaded(), sequence=3)
    output = about(firm=RIVAL, message_id="m", kind="question", side="firm", by=BY)
    bus.deliver(MessageSent(**output), sequence=4)
    assert kari.taken() == []
    assert ola.taken() == [case_note("case-1", 4)]


async def test_former_firms_view_is_not_cached_as_the_case_owner(
    gateway: Gateway, bus: Bus
) -> None:
    """A firm that lost a case still sees itself named on it, although another firm now owns it."""
    kari = await stream_of(gateway, bus, KARI)
    seen = {"standing": "former", "firm": OWN, "utility": "fjordby", "status": "in_progress"}
    bus.answer(GetCaseForStream, CaseView.model_construct(**seen))
    bus.deliver(uploaded(), sequence=3)
    texts = feed(gateway, kari)
    await opening(texts)
    kari.push(case_note("case-2", 1))
    assert b"case-2" in await anext(texts)
    bus.deliver(uploaded(), sequence=4)
    assert (kari.taken(), list(kari.unresolved)) == ([], ["case-1"]), "still nobody's"
    await texts.aclose()


async def test_internal_note_reaches_only_staff(gateway: Gateway, bus: Bus) -> None:
    kari, sigrid = [await stream_of(gateway, bus, who) for who in (KARI, SIGRID)]
    bus.deliver(created("in_progress"), sequence=1)
    kari.taken(), sigrid.taken()
    bus.deliver(NoteWritten(case_id="case-1", message_id="m", by=BY), sequence=2)
    assert kari.taken() == []
    assert sigrid.taken() == [case_note("case-1", 2)]


async def test_internal_journal_event_reaches_only_staff(gateway: Gateway, bus: Bus) -> None:
    kari, sigrid = [await stream_of(gateway, bus, who) for who in (KARI, SIGRID)]
    bus.deliver(created("in_progress"), sequence=1)
    kari.taken(), sigrid.taken()
    kept = {"case_id": "case-1", "document_id": "d", "journal_type": "X", "what": "accepted"}
    bus.deliver(JournalKept.model_validate(kept), sequence=2)
    assert kari.taken() == list(kari.unresolved) == []
    assert sigrid.taken() == [case_note("case-1", 2)]


async def test_firm_is_notified_to_reload_when_a_document_is_shielded(
    gateway: Gateway, bus: Bus
) -> None:
    kari = await stream_of(gateway, bus, KARI)
    bus.deliver(created("in_progress"), sequence=1)
    kari.taken()
    fields = {"document_id": "d", "filename": "f", "kind": "ANNET", "revision": 1}
    ground = {"media_type": None, "basis": "SIKRING", "reason": "Fordi"}
    bus.deliver(DocumentShielded(case_id="case-1", **fields, **ground), sequence=2)
    assert kari.taken() == [case_note("case-1", 2)], "thin: no name, no ground"


async def test_unrelated_firm_is_not_notified_when_a_party_leaves(
    gateway: Gateway, bus: Bus
) -> None:
    third = OLA.model_copy(update={"firm_id": "firm-3"})
    stream = await stream_of(gateway, bus, third)
    for sequence in (1, 2):  # the case is not cached on the first pass
        bus.deliver(PartyEnded(**about(party=RIVAL, role="PRO")), sequence=sequence)
    assert stream.taken() == []

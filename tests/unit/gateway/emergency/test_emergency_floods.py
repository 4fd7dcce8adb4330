"""Reports are never rate-limited away, and a flood from one source does not delay others."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

import pytest
from httpx import AsyncClient

from gateway.emergency import drain
from gateway.emergency.lane import EmergencyLane
from gateway.emergency.sources import MAX_COUNT, Sources
from gateway.emergency.spool import Spool
from gateway.hooks.speech import alarm
from gateway.platform.rpc import ServiceUnavailable
from gateway.settings import GatewaySettings
from services.chassis import clock
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import IncidentRow
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.emergency.test_emergencies import FACTS, REPORT, incident, lane_for

pytestmark = pytest.mark.anyio
ATTACKER, NEIGHBOUR = "192.0.2.66", "198.51.100.7"


@pytest.fixture
def lane(tmp_path: Path, bus: Bus) -> EmergencyLane:
    return lane_for(Spool(tmp_path / "spool"), bus)


async def test_hundredth_report_from_one_address_is_accepted(
    client: AsyncClient, settings: GatewaySettings
) -> None:
    answers = [await client.post("/api/v1/emergencies", json=REPORT) for _ in range(100)]
    assert {answer.status_code for answer in answers} == {201}
    references = {answer.json()["reference"] for answer in answers}
    assert set(Spool(Path(settings.spool_dir)).references()) == references
    assert len(references) == 100


async def test_report_identifies_its_source_without_the_ip_address(lane: EmergencyLane) -> None:
    first = await lane.take_in(FACTS, "1", ATTACKER)
    second = await lane.take_in(FACTS, "2", ATTACKER)
    other = await lane.take_in(FACTS, "3", NEIGHBOUR)
    assert first.source == second.source != other.source
    assert [each.source_count for each in (first, second, other)] == [1, 2, 1]
    assert ATTACKER not in first.model_dump_json()


def test_source_count_expires(monkeypatch: pytest.MonkeyPatch) -> None:
    sources = Sources()
    monkeypatch.setattr(clock, "monotonic", lambda: 1000.0)
    assert [sources.count("a") for _ in range(12)] == [*range(1, 11), MAX_COUNT, MAX_COUNT]
    monkeypatch.setattr(clock, "monotonic", lambda: 1601.0)
    assert sources.count("a") == 1


async def test_another_sources_report_overtakes_a_flood(lane: EmergencyLane, bus: Bus) -> None:
    for number in range(30):
        await lane.take_in(FACTS, f"false {number}", ATTACKER)
    real = await lane.take_in(FACTS, "real", NEIGHBOUR)
    handed: list[str] = []

    def take(request: ReportEmergency) -> IncidentRow:
        handed.append(request.report.reference)
        return incident(request.report.reference)

    bus.answer(ReportEmergency, take)
    await lane.drain.round()
    assert real.reference in handed[:2]
    assert len(handed) == 31


async def test_few_reports_are_tried_and_none_lost_while_notify_is_down(
    lane: EmergencyLane, bus: Bus, monkeypatch: pytest.MonkeyPatch
) -> None:
    for number in range(40):
        await lane.take_in(FACTS, str(number), ATTACKER)
    bus.answer(ReportEmergency, ServiceUnavailable("notify"))
    for _ in range(5):
        before = len(bus.of(ReportEmergency))
        await lane.drain.round()
        assert len(bus.of(ReportEmergency)) - before < 2 * drain.MAX_CONCURRENT
    bus.answer(ReportEmergency, lambda request: incident(request.report.reference))
    now = clock.now()
    monkeypatch.setattr(clock, "now", lambda: now + 2 * drain.SCAN_INTERVAL)
    await lane.drain.round()
    assert lane.spool.unsettled() == []


async def test_keypress_acknowledges_one_report_of_the_lifeline_call(
    lane: EmergencyLane, bus: Bus
) -> None:
    reported = [await lane.take_in(FACTS, str(number), ATTACKER) for number in range(3)]
    other = await lane.take_in(FACTS, "other", NEIGHBOUR)
    at = clock.now()
    for each in reported:
        lane.spool.mark(each.reference, "rung", at=at.isoformat(), sid="CA1")
    lane.spool.mark(other.reference, "rung", at=at.isoformat(), sid="CA2")
    await lane.acknowledge(reported[1].reference, "+4799900001", at + timedelta(seconds=9))
    bus.answer(ReportEmergency, lambda request: incident(request.report.reference))
    bus.answer(AcknowledgeIncident, lambda request: incident(request.reference))
    await lane.drain.round()
    taken = {call.request.reference for call in bus.of(AcknowledgeIncident)}
    assert taken == {reported[1].reference}


@pytest.mark.parametrize(
    ("more", "said"),
    [
        (0, "Vannet spruter opp av gaten. Trykk 1 for å ta hendelsen, 2 for å høre mer"),
        (1, "Det er kommet én melding til. Trykk 1 for å ta denne og høre den neste,"),
        (11, "Det er kommet elleve meldinger til. Trykk 1 for å ta denne og høre den neste,"),
        (500, "Det er kommet mer enn tolv meldinger til."),
    ],
)
def test_call_says_which_reports_pressing_1_accepts(more: int, said: str) -> None:
    report = EmergencyReport(reference="A-222222", reported_at=clock.now(), **FACTS)
    assert said in alarm(report, more)


def test_call_names_hazards_first() -> None:
    facts = {**FACTS, "hazards": ["electricity", "ice"]}
    report = EmergencyReport(reference="A-222222", reported_at=clock.now(), **facts)
    words = alarm(report)
    assert "Kritisk hendelse. Fare: strøm, is på veien. Eksempelveien 14." in words


def test_old_copies_from_a_peer_do_not_reset_a_sources_count():
    sources = Sources()
    sources.count("caller")
    for _ in range(10):
        sources.count_replicated("caller", clock.now() - timedelta(minutes=11))
    assert sources.count("caller") == 2

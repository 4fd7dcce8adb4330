"""The lifeline as a real process, with the sandbox's telephone provider and no broker."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from services.chassis import clock
from services.chassis.disk import write_atomically
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from services.notify.delivery.rules.call_limits import MAX_CALLS
from services.notify.lifeline.policy import GRACE_GATHERED
from tests.storage.notify.outside import Outside
from tests.support import seeded
from tests.support.ports import free_port
from tests.support.waiting import until

pytestmark = pytest.mark.slow

NO_BROKER = "amqp://nobody:nothing@127.0.0.1:1/"
ROOT = Path(__file__).parents[4]


@dataclass
class Lifeline:
    """Controls the lifeline process and spools reports as the gateway would."""

    folder: Path
    world: Outside
    phones: tuple[str, str]
    process: subprocess.Popen[bytes] | None = None

    @property
    def spool(self) -> Path:
        """The directory of spooled reports."""
        return self.folder / "spool"

    def start(self, **own: str) -> None:
        """Start the process; `own` overrides environment variables."""
        environment = {
            "PATH": os.environ["PATH"],
            "ENVIRONMENT": "sandbox",
            "SERVICE": "lifeline",
            "SPOOL_DIR": str(self.spool),
            "LIFELINE_DIR": str(self.folder / "lifeline"),
            "LIFELINE_PHONES": ",".join(self.phones),
            "PUBLIC_URL": f"http://localhost:{free_port()}",
            "AMQP_URI": NO_BROKER,
            **self.world.environment(),
            **own,
        }
        self.process = subprocess.Popen(
            [sys.executable, "-m", "services.notify.lifeline"],
            cwd=ROOT,
            env=environment,
            stdout=subprocess.DEVNULL,
        )

    def end(self, number: signal.Signals = signal.SIGTERM) -> None:
        """Send the process a signal and wait for it to exit."""
        if self.process is not None:
            self.process.send_signal(number)
            self.process.wait(40)
            self.process = None

    def report(self, reported_at: datetime | None = None, source_count: int = 1) -> str:
        """Spool a report; `source_count` is the number of reports its source has sent."""
        report = EmergencyReport(
            reference=f"A-{seeded.word(6).upper()}",
            utility="eksempel",
            reported_at=reported_at or clock.now(),
            place=Place(address="Storgata 1"),
            description="Vannet spruter opp av veien.",
            severity=1,
            reporter=Reporter(name="Kari Eksempel", phone="+4799900009"),
            source_count=source_count,
        )
        write_atomically(self.spool / f"{report.reference}.json", report.model_dump_json())
        return report.reference

    def rung(self, reference: str) -> dict[str, str]:
        """Wait for the report's `.rung` marker file and return its content."""
        file = self.spool / f"{reference}.rung"
        until(file.exists, within=60, what="the ring")
        content: dict[str, str] = json.loads(file.read_text())
        return content

    def calls(self, phone: str) -> list[str]:
        """Return the ids of the calls to a phone, newest first."""
        return [call["id"] for call in self.world.received(phone, "call")]


@pytest.fixture
def lifeline(healed: Outside, tmp_path: Path) -> Iterator[Lifeline]:
    """A lifeline that is not yet started, with two unique phone numbers."""
    phones = (seeded.mobile(), f"+474{seeded.digits(7)}")
    made = Lifeline(tmp_path, healed, phones)
    made.spool.mkdir()
    yield made
    made.end(signal.SIGKILL)


def old() -> datetime:
    """Return a report time old enough that the lifeline calls without waiting."""
    return clock.now() - timedelta(minutes=1)


def test_lifeline_calls_and_texts_when_notify_has_not(lifeline: Lifeline) -> None:
    lifeline.start()
    reference = lifeline.report()
    marker = lifeline.rung(reference)
    first, second = lifeline.phones
    assert lifeline.calls(first) == [marker["sid"]]
    assert lifeline.calls(second) == []
    waited = datetime.fromisoformat(marker["at"]) - spooled_at(lifeline, reference)
    assert waited >= timedelta(seconds=3)
    words = until(lambda: lifeline.world.received(first, "sms"), what="the text")[0]["body"]
    assert reference in words
    assert "Storgata 1" in words


def spooled_at(lifeline: Lifeline, reference: str) -> datetime:
    """Return the time of a spooled report."""
    report = json.loads((lifeline.spool / f"{reference}.json").read_text())
    return datetime.fromisoformat(report["reported_at"])


@pytest.mark.parametrize("mark", ["stood_down", "acked", "rung"])
def test_lifeline_skips_a_report_that_is_already_handled(lifeline: Lifeline, mark: str) -> None:
    settled = lifeline.report(old())
    write_atomically(lifeline.spool / f"{settled}.{mark}", "{}")
    open_one = lifeline.report(old())
    lifeline.start()
    marker = lifeline.rung(open_one)
    assert lifeline.calls(lifeline.phones[0]) == [marker["sid"]]


def test_reports_spooled_while_it_was_down_are_covered_by_one_call(lifeline: Lifeline) -> None:
    references = [lifeline.report(old()) for _ in range(5)]
    lifeline.start()
    rung = {lifeline.rung(reference)["sid"] for reference in references}
    assert rung == set(lifeline.calls(lifeline.phones[0]))
    assert len(rung) == 1
    until(lambda: len(texts(lifeline)) == 5, what="a text about each")
    assert all(any(reference in text for text in texts(lifeline)) for reference in references)


def texts(lifeline: Lifeline) -> list[str]:
    """Return the bodies of the SMS sent to the first phone."""
    return [text["body"] for text in lifeline.world.received(lifeline.phones[0], "sms")]


def test_flood_is_batched_and_hides_no_other_report(lifeline: Lifeline) -> None:
    lifeline.start()
    for _ in range(MAX_CALLS):
        lifeline.rung(lifeline.report(old()))
    flood = [lifeline.report(old() - GRACE_GATHERED, source_count=9) for _ in range(30)]
    real = lifeline.report(old())
    until(lambda: any(real in text for text in texts(lifeline)), within=5, what="the real one")
    assert len(lifeline.calls(lifeline.phones[0])) == MAX_CALLS
    assert lifeline.calls(lifeline.phones[1]) == []
    assert not any(reference in text for text in texts(lifeline) for reference in flood)


def test_completed_call_is_not_repeated_after_a_kill(lifeline: Lifeline) -> None:
    lifeline.start()
    first = lifeline.report(old())
    lifeline.rung(first)
    lifeline.end(signal.SIGKILL)
    lifeline.start()
    second = lifeline.report(old())
    lifeline.rung(second)
    assert len(lifeline.calls(lifeline.phones[0])) == 2


def test_kill_between_call_and_marker_repeats_the_call(lifeline: Lifeline) -> None:
    flag = lifeline.folder / "flag"
    flag.touch()
    reference = lifeline.report(old())
    lifeline.start(FAULT_POINT=f"lifeline-between-ring-and-mark:{flag}")
    assert lifeline.process is not None
    lifeline.process.wait(60)
    lifeline.process = None
    assert not (lifeline.spool / f"{reference}.rung").exists()
    lifeline.start()
    lifeline.rung(reference)
    assert len(lifeline.calls(lifeline.phones[0])) == 2


@pytest.mark.parametrize("mode", ["429", "500"])
def test_call_fails_over_to_the_second_provider(lifeline: Lifeline, mode: str) -> None:
    for target in ("call", "sms"):
        lifeline.world.fail(target, mode)
    lifeline.start()
    marker = lifeline.rung(lifeline.report(old()))
    first, second = lifeline.phones
    until(lambda: texts(lifeline), what="the text")
    received = [(each["kind"], each["carrier"]) for each in lifeline.world.received(first)]
    assert sorted(received) == [("call", "vonage"), ("sms", "vonage")]
    assert lifeline.calls(first) == [marker["sid"]]
    assert lifeline.calls(second) == []


@pytest.mark.parametrize("mode", ["429", "500"])
def test_next_phone_is_tried_when_both_providers_refuse(lifeline: Lifeline, mode: str) -> None:
    for target in ("call", "vonage"):
        lifeline.world.fail(target, mode, count=1)
    lifeline.start()
    marker = lifeline.rung(lifeline.report(old()))
    first, second = lifeline.phones
    assert lifeline.calls(first) == []
    assert lifeline.calls(second) == [marker["sid"]]


def test_a_phone_that_hangs_does_not_hold_up_another_report(lifeline: Lifeline) -> None:
    lifeline.world.fail("call", "hang", count=1)
    lifeline.report(old())
    lifeline.start()
    lifeline.rung(lifeline.report(old()))


def test_lifeline_stops_on_request(lifeline: Lifeline) -> None:
    lifeline.start()
    lifeline.rung(lifeline.report(old()))
    assert lifeline.process is not None
    lifeline.process.terminate()
    assert lifeline.process.wait(40) == 0
    lifeline.process = None

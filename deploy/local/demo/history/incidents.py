"""The duty centre's incidents, from `incidents.yaml`."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from typing import Any

from deploy.local.demo.history.people import People
from deploy.local.demo.history.timeline import Script, Story, Timeline, read_content
from deploy.local.demo.world import UTILITY
from services.chassis import clock
from services.chassis.messages import Actor
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.handling import RecordStep, WriteIncidentLog
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.shift_notes import WriteShiftNote
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.references import reference_for
from services.notify.contract.types.emergencies import EmergencyReport

CONTENT = read_content("incidents")


def stories(timeline: Timeline, people: People) -> Iterator[Story]:
    """Yield each incident, and the note for the next shift."""
    for number, item in enumerate(CONTENT["incidents"]):
        yield _incident(Script(timeline, f"incident:{number}"), people, item)
    yield _shift_note(Script(timeline, "shift-note"), people)


def _incident(script: Script, people: People, item: dict[str, Any]) -> Story:
    """Script one incident. It is always acknowledged, so that start-up pages no on-call staff."""
    dice, reference = script.dice, reference_for(script.name)
    at = script.timeline.end - timedelta(hours=item["hours_ago"], minutes=dice.randrange(30))
    yield at
    report = EmergencyReport(reference=reference, utility=UTILITY, reported_at=at, **item["report"])
    script.call(ReportEmergency(report=report), Actor())
    officer = dice.choice(people.staff("duty_officer"))
    yield clock.now() + timedelta(seconds=dice.randint(25, 110))
    script.call(AcknowledgeIncident(reference=reference), officer)
    for step in item["steps"]:
        yield (at := at + timedelta(minutes=dice.randint(10, 35)))
        script.call(RecordStep(reference=reference, step=step), officer)
    yield at + timedelta(minutes=8)
    if "cause" in item:
        closing = ResolveIncident(reference=reference, cause=item["cause"], note=item["note"])
        script.call(closing, officer)
    else:
        script.call(WriteIncidentLog(reference=reference, text=item["note"]), officer)


def _shift_note(script: Script, people: People) -> Story:
    yield script.during(0)
    script.call(WriteShiftNote(text=CONTENT["shift_note"]), people.staff("duty_officer")[0])

"""Somebody rings, and the duty officer writes down what they say."""

from __future__ import annotations

from typing import Any

import pytest

from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.reporting import KeepRecording, WriteDownReport
from services.notify.contract.types.emergencies import FoundPlace, Place, Reporter
from tests.storage.notify.desk import OTHER_UTILITY, Desk, staff
from tests.storage.notify.incidents.test_incidents import DUTY, REFERENCE, escalate, report, watch

__all__ = ["watch"]


def written(**own: Any) -> WriteDownReport:
    """A burst main outside a nursing home."""
    facts: dict[str, Any] = {
        "place": FoundPlace(address="Sykehjemsveien 4", lat=60.39, lon=5.32),
        "description": "Vannet renner inn i kjelleren",
        "severity": 1,
        "water_off": "yes",
        "hazards": ["electricity"],
        "reporter": Reporter(name="Nina Nattevakt", phone="+4799900044", role="subscriber"),
    }
    return WriteDownReport(**{**facts, **own})


def test_who_writes_it_down_has_it_and_nobody_is_rung(watch: Desk) -> None:
    told = watch.ask(written(), DUTY)
    watch.deliver()
    watch.later(hours=1)
    assert (escalate(watch), watch.telephone.rings) == (0, [])
    assert (told.acknowledged_by, told.place, told.hazards, told.water_off) == (
        DUTY.name,
        "Sykehjemsveien 4",
        ["electricity"],
        "yes",
    )
    assert [each["reference"] for each in watch.emitted("incident_reported")] == [told.reference]
    again = watch.ask(written(), DUTY)
    assert again.reference != told.reference, "two calls are two incidents"
    assert watch.refused(written(), staff("caseworker")) == "RoleMissing"


def test_what_was_said_in_a_call_is_written_on_its_incident(watch: Desk) -> None:
    call = {"place": Place(text="Anrop til vakttelefonen"), "description": "Vakten svarte."}
    watch.ask(report(**call, severity=3, unwritten=True, source="one", source_count=4))
    watch.ask(written(reference=REFERENCE), DUTY)
    (row,) = watch.ask(ListIncidents(), DUTY).items
    assert (row.reference, row.place, row.severity, row.reporter_name) == (
        REFERENCE,
        "Sykehjemsveien 4",
        1,
        "Nina Nattevakt",
    )
    page = watch.ask(GetIncident(reference=REFERENCE), DUTY)
    assert (page.report.unwritten, page.lat) == (False, 60.39)
    stood, graver = page.log[-1].text.splitlines()
    assert stood == "Anrop til vakttelefonen. Vakten svarte."
    assert graver == "Alvorlighet endret fra middels til kritisk"


def test_what_was_said_to_the_answering_machine_stands_in_the_log(watch: Desk) -> None:
    kept = KeepRecording(reference=REFERENCE, recording="https://telefon.example/opptak/1")
    assert watch.refused(kept) == "IncidentNotFound"
    watch.ask(report())
    watch.ask(kept)
    log = watch.ask(GetIncident(reference=REFERENCE), DUTY).log
    assert ("recording", kept.recording) in [(each.kind, each.text) for each in log]


@pytest.mark.parametrize(
    ("roles", "utility", "code"),
    [
        ("caseworker", DUTY.utility, "RoleMissing"),
        ("duty_officer", OTHER_UTILITY, "IncidentNotFound"),
    ],
)
def test_who_may_not_write_it(watch: Desk, roles: str, utility: str, code: str) -> None:
    watch.ask(report())
    stranger = staff(roles, utility=utility)
    assert watch.refused(written(reference=REFERENCE), stranger) == code

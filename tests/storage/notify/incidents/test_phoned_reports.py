"""Reports made by telephone and recorded by the duty officer."""

from __future__ import annotations

from typing import Any

import pytest

from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.reporting import KeepRecording, WriteDownReport
from services.notify.contract.types.emergencies import FoundPlace, Place, Reporter
from tests.storage.notify.driver import OTHER_UTILITY, Driver, staff
from tests.storage.notify.incidents.test_incidents import DUTY, REFERENCE, escalate, report, watch

__all__ = ["watch"]


def written(**own: Any) -> WriteDownReport:
    """Build a phoned report of a burst main outside a nursing home."""
    facts: dict[str, Any] = {
        "place": FoundPlace(address="Sykehjemsveien 4", lat=60.39, lon=5.32),
        "description": "Vannet renner inn i kjelleren",
        "severity": 1,
        "water_off": "yes",
        "hazards": ["electricity"],
        "reporter": Reporter(name="Nina Nattevakt", phone="+4799900044", role="subscriber"),
    }
    return WriteDownReport(**{**facts, **own})


def test_recording_officer_owns_the_incident_and_nobody_is_paged(watch: Driver) -> None:
    reported = watch.request(written(), DUTY)
    watch.deliver()
    watch.later(hours=1)
    assert (escalate(watch), watch.telephone.rings) == (0, [])
    assert (reported.acknowledged_by, reported.place, reported.hazards, reported.water_off) == (
        DUTY.name,
        "Sykehjemsveien 4",
        ["electricity"],
        "yes",
    )
    assert [each["reference"] for each in watch.emitted("incident_reported")] == [
        reported.reference
    ]
    again = watch.request(written(), DUTY)
    assert again.reference != reported.reference, "two calls are two incidents"
    assert watch.refused(written(), staff("caseworker")) == "RoleMissing"


def test_call_details_are_added_to_the_calls_incident(watch: Driver) -> None:
    call = {"place": Place(text="Anrop til vakttelefonen"), "description": "Vakten svarte."}
    watch.request(report(**call, severity=3, unwritten=True, source="one", source_count=4))
    watch.request(written(reference=REFERENCE), DUTY)
    (row,) = watch.request(ListIncidents(), DUTY).items
    assert (row.reference, row.place, row.severity, row.reporter_name) == (
        REFERENCE,
        "Sykehjemsveien 4",
        1,
        "Nina Nattevakt",
    )
    page = watch.request(GetIncident(reference=REFERENCE), DUTY)
    assert (page.report.unwritten, page.lat) == (False, 60.39)
    stood, called_from, graver = page.log[-1].text.splitlines()
    assert report().report.reporter.phone.endswith(called_from.replace(" ", ""))
    assert stood == "Anrop til vakttelefonen. Vakten svarte."
    assert graver == "Alvorlighet endret fra middels til kritisk"


def test_voicemail_recording_appears_in_the_log(watch: Driver) -> None:
    kept = KeepRecording(reference=REFERENCE, recording="https://telefon.example/opptak/1")
    assert watch.refused(kept) == "IncidentNotFound"
    watch.request(report())
    watch.request(kept)
    log = watch.request(GetIncident(reference=REFERENCE), DUTY).log
    assert ("recording", kept.recording) in [(each.kind, each.text) for each in log]


@pytest.mark.parametrize(
    ("roles", "utility", "code"),
    [
        ("caseworker", DUTY.utility, "RoleMissing"),
        ("duty_officer", OTHER_UTILITY, "IncidentNotFound"),
    ],
)
def test_other_roles_and_utilities_cannot_record_a_report(
    watch: Driver, roles: str, utility: str, code: str
) -> None:
    watch.request(report())
    outsider = staff(roles, utility=utility)
    assert watch.refused(written(reference=REFERENCE), outsider) == code

"""Handling an incident after acknowledgement: steps, details and the incident log."""

from __future__ import annotations

import pytest

from services.cases.contract.events.life import CaseCreated
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.handling import (
    DescribeIncident,
    RecordStep,
    WriteIncidentLog,
)
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import GetOnCall
from services.notify.contract.operations.reporting import WriteDownReport
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.types.emergencies import FoundPlace, Place
from services.notify.contract.types.incidents import IncidentStep, IncidentView
from tests.storage.notify.case_events import CASE, NUMBER, approved, happened, registered
from tests.storage.notify.desk import OTHER_UTILITY, UTILITY, Desk, staff
from tests.storage.notify.incidents.test_incidents import (
    DUTY,
    FIRST,
    REFERENCE,
    SECOND,
    escalate,
    report,
    watch,
)

__all__ = ["watch"]


def page(desk: Desk) -> IncidentView:
    """Return the incident's detail view."""
    return desk.ask(GetIncident(reference=REFERENCE), DUTY)


def step(name: IncidentStep) -> RecordStep:
    """Build a request that records a repair step."""
    return RecordStep(reference=REFERENCE, step=name)


def test_wall_screen_can_only_list_open_incidents(watch: Desk) -> None:
    watch.ask(report())
    wall = staff("screen")
    assert len(watch.ask(ListIncidents(open_only=True), wall).items) == 1
    watch.ask(GetOnCall(), wall)
    for asked in (ListIncidents(), GetIncident(reference=REFERENCE)):
        assert watch.refused(asked, wall) == "RoleMissing"


def test_log_covers_the_whole_incident(watch: Desk) -> None:
    watch.know_nora(person_id="vera", name="Vera Vakt", mobile=SECOND, staff_of=[UTILITY])
    watch.know_nora(mobile=FIRST)  # not of the staff
    watch.ask(report(place=Place(address="Storgata 1", lat=60.39, lon=5.32)))
    watch.deliver()
    for sent in watch.deliveries():
        status = "no-answer" if sent.channel == "call" else "delivered"
        watch.ask(RecordDeliveryStatus(provider_id=sent.provider_id or "", status=status))
    watch.later(seconds=5)
    escalate(watch)
    [*_, call] = [sent for sent in watch.deliveries() if sent.channel == "call"]
    watch.ask(RecordDeliveryStatus(provider_id=call.provider_id or "", status="in-progress"))
    watch.ask(AcknowledgeIncident(reference=REFERENCE, phone=SECOND))
    for name in ("send_crew", "shut_off", "turn_on"):
        watch.later(minutes=10)
        watch.ask(step(name), DUTY)
    watch.ask(WriteIncidentLog(reference=REFERENCE, text="Nabo på nr. 3 har vann"), DUTY)
    watch.ask(ResolveIncident(reference=REFERENCE, note="Skiftet kran"), DUTY)
    told = page(watch)
    assert [(entry.kind, entry.by, entry.phone, entry.answered) for entry in told.log] == [
        ("report", "Kari Eksempel", "+4799900009", None),
        ("ring", "", FIRST, False),
        ("ring", "Vera Vakt", SECOND, True),
        ("acknowledge", "Vera Vakt", "", None),
        ("send_crew", DUTY.name, "", None),
        ("shut_off", DUTY.name, "", None),
        ("turn_on", DUTY.name, "", None),
        ("note", DUTY.name, "", None),
        ("resolve", DUTY.name, "", None),
    ]
    assert [entry.text for entry in told.log[-2:]] == ["Nabo på nr. 3 har vann", "Skiftet kran"]
    assert (told.lat, told.lon, told.steps) == (60.39, 5.32, [])


def test_recording_a_step_acknowledges_the_incident_and_stops_paging(watch: Desk) -> None:
    watch.ask(report())
    watch.ask(step("send_crew"), DUTY)
    watch.ask(step("send_crew"), DUTY)
    watch.later(hours=1)
    assert escalate(watch) == 0
    told = page(watch)
    assert (told.state, told.acknowledged_by_id) == ("crew_sent", DUTY.user_id)
    assert [entry.kind for entry in told.log] == ["report", "acknowledge", "send_crew"]
    assert [each["what"] for each in watch.emitted("incident_changed")] == ["send_crew"]


def test_a_step_that_comes_too_late_is_refused(watch: Desk) -> None:
    watch.ask(report())
    watch.ask(ResolveIncident(reference=REFERENCE, note="Falsk alarm"), DUTY)
    assert watch.refused(step("arrive"), DUTY) == "IncidentMovedOn"


def test_details_are_stored_and_the_most_severe_is_listed_first(watch: Desk) -> None:
    watch.ask(report(severity=3, source="one"))
    watch.later(minutes=1)
    watch.ask(report(reference="A-222222", severity=2, source="other"))
    watch.know_nora()
    watch.hear(approved())
    watch.hear(happened(CaseCreated))
    watch.hear(approved(firm_id="nabo", orgnr="314007913"), utility=OTHER_UTILITY)
    watch.hear(registered().model_copy(update={"firm_id": "venter", "orgnr": "312124718"}))
    found = {"streets": "Storgata 1-9", "crew": "Lag 2", "case_number": NUMBER.lower()}
    wanted = DescribeIncident(reference=REFERENCE, severity=1, orgnr="311153056", **found)
    watch.ask(wanted, DUTY)
    watch.ask(wanted, DUTY)
    told = page(watch)
    assert (told.severity, told.facts.firm, told.facts.crew) == (1, "Muffe & Sønn AS", "Lag 2")
    assert (told.facts.case_number, told.facts.case_id) == (NUMBER, CASE)
    assert [entry.kind for entry in told.log] == ["report", "describe"]
    listed = [row.reference for row in watch.ask(ListIncidents(open_only=True), DUTY).items]
    assert listed == [REFERENCE, "A-222222"]
    for wrong in (
        {"orgnr": "314007913"},
        {"orgnr": "312124718"},
        {"case_number": "VA-2026-999998"},
    ):
        assert watch.refused(wanted.model_copy(update=wrong), DUTY) == "InvalidRequest"


def test_stale_update_of_details_is_rejected(watch: Desk) -> None:
    watch.ask(report(severity=3))
    opened = page(watch).version
    found = {"reference": REFERENCE, "streets": "Storgata 1-9", "seen": opened}
    watch.ask(DescribeIncident(**found, severity=1), DUTY)
    assert watch.refused(DescribeIncident(**found, severity=2), DUTY) == "Overtaken"
    address = {"place": FoundPlace(address="Storgata 3"), "description": "Vannet spruter"}
    corrected = WriteDownReport(reference=REFERENCE, **address, severity=1, seen=opened)
    assert watch.refused(corrected, DUTY) == "Overtaken"
    told = page(watch)
    assert (told.severity, told.facts.streets) == (1, "Storgata 1-9")
    assert told.log[-1].text == "Alvorlighet endret fra middels til kritisk\nStorgata 1-9"
    watch.ask(corrected.model_copy(update={"seen": told.version, "severity": 2}), DUTY)
    assert page(watch).log[-1].text.endswith("Alvorlighet endret fra kritisk til høy")


@pytest.mark.parametrize(
    ("roles", "utility", "code"),
    [
        ("caseworker", UTILITY, "RoleMissing"),
        ("duty_officer", OTHER_UTILITY, "IncidentNotFound"),
    ],
)
def test_other_roles_and_utilities_cannot_see_or_handle_an_incident(
    watch: Desk, roles: str, utility: str, code: str
) -> None:
    watch.ask(report())
    stranger = staff(roles, utility=utility)
    for request in (
        GetIncident(reference=REFERENCE),
        step("arrive"),
        WriteIncidentLog(reference=REFERENCE, text="Hei"),
        DescribeIncident(reference=REFERENCE, severity=4),
    ):
        assert watch.refused(request, stranger) == code
    assert [entry.kind for entry in page(watch).log] == ["report"]


def test_incident_acknowledged_before_paging_logs_and_makes_no_call(watch: Desk) -> None:
    watch.ask(report(severity=3))
    watch.ask(AcknowledgeIncident(reference=REFERENCE), DUTY)
    watch.ask(report(reference="A-222222", source="other"))
    watch.deliver()

    assert [entry.kind for entry in page(watch).log] == ["report", "acknowledge"]
    watch.ask(DescribeIncident(reference=REFERENCE, severity=1), DUTY)
    assert escalate(watch) == 0, "somebody has it, however grave it is"

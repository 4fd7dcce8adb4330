"""Emergencies: paged immediately, escalated until acknowledged, and never paged twice in error."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.taking import AcknowledgeIncident
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from services.notify.contract.types.incidents import IncidentRow
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery.lanes import claim
from services.notify.delivery.rules.outcome import Accepted, NotTaken, Refused, Unknown
from services.notify.incidents.sweeps import escalate_incidents
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver, staff

FIRST, SECOND = "+4799900011", "+4799900012"
DUTY = staff("duty_officer")
SEED = Actor.system("seed")
REFERENCE = "A-7K3M9Q"


@pytest.fixture
def watch(driver: Driver) -> Driver:
    """Test fixture: the service with two phones on call."""
    driver.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[FIRST, SECOND])), SEED)
    return driver


def report(**own: Any) -> ReportEmergency:
    """Build an emergency report of a burst main."""
    rung = own.pop("paged_by_lifeline", None)
    facts = {
        "reference": REFERENCE,
        "utility": UTILITY,
        "reported_at": clock.now(),
        "place": Place(address="Storgata 1"),
        "description": "Vannet spruter opp av veien.",
        "severity": 1,
        "reporter": Reporter(name="Kari Eksempel", phone="+4799900009"),
    }
    return ReportEmergency(report=EmergencyReport(**{**facts, **own}), paged_by_lifeline=rung)


def escalate(driver: Driver) -> int:
    """Run the escalation task, send its deliveries and return its count."""
    with begin(SYSTEM) as work:
        count = escalate_incidents(work)
    driver.deliver()
    return count


def row(driver: Driver) -> IncidentRow:
    """Return the only incident in the duty centre's list."""
    (found,) = driver.request(ListIncidents(), DUTY).items
    return found


def test_first_on_call_is_called_and_texted_immediately(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    assert watch.telephone.rings == [(FIRST, REFERENCE)]
    ((to, words),) = watch.telephone.texts
    assert to == FIRST
    assert "Storgata 1" in words
    assert "99 90 00 09" in words
    assert [reported["reference"] for reported in watch.emitted("incident_reported")] == [REFERENCE]
    (reported,) = watch.emitted("page_accepted")
    assert reported["reference"] == REFERENCE
    assert row(watch).paged_at is not None


def test_duplicate_report_does_not_page_again(watch: Driver) -> None:
    first = watch.request(report())
    watch.deliver()
    again = watch.request(report(reported_at=clock.now() + timedelta(hours=23)))
    watch.deliver()
    assert again.reported_at == first.reported_at
    assert len(watch.telephone.rings) == 1
    assert len(watch.emitted("incident_reported")) == 1


def test_response_to_an_anonymous_client_has_no_personal_data(watch: Driver) -> None:
    answer = watch.request(report())
    told_back = answer.model_dump_json()
    for personal in ("Kari", "99900009", "Storgata", "spruter"):
        assert personal not in told_back


def test_no_second_page_after_the_lifeline_has_called(watch: Driver) -> None:
    rung_at = clock.now()
    watch.request(report(paged_by_lifeline=rung_at))
    watch.deliver()
    watch.request(report(paged_by_lifeline=clock.now()))
    assert watch.telephone.rings == []
    assert row(watch).paged_at == rung_at
    (reported,) = watch.emitted("page_accepted")
    assert reported["channel"] == "lifeline"


def test_unacknowledged_lifeline_call_escalates_to_the_next_phone(watch: Driver) -> None:
    watch.request(report(paged_by_lifeline=clock.now()))
    watch.later(minutes=5, seconds=1)
    assert escalate(watch) == 1
    assert watch.telephone.rings == [(SECOND, REFERENCE)]


def test_lifeline_call_reported_afterwards_is_recorded(watch: Driver) -> None:
    watch.telephone.planned = [Unknown("answer lost"), Unknown("answer lost")]
    watch.request(report())
    watch.deliver()
    assert row(watch).paged_at is None
    rung_at = clock.now()
    watch.request(report(paged_by_lifeline=rung_at))
    assert row(watch).paged_at == rung_at


@pytest.mark.parametrize(("severity", "minutes"), [(1, 5), (2, 15)])
def test_unanswered_page_escalates_to_the_next_phone(
    watch: Driver, severity: int, minutes: int
) -> None:
    watch.request(report(severity=severity))
    watch.deliver()
    for name in desk_names(watch):
        watch.request(RecordDeliveryStatus(provider_id=name, status="ringing"))
    watch.later(minutes=minutes, seconds=-20)
    assert escalate(watch) == 0
    watch.later(seconds=21)
    assert escalate(watch) == 1
    assert [to for to, _ in watch.telephone.rings] == [FIRST, SECOND]
    assert len(watch.emitted("page_accepted")) == 1


def desk_names(driver: Driver) -> list[str]:
    """Return the provider ids of all accepted deliveries."""
    return [each.provider_id for each in driver.deliveries() if each.provider_id]


def test_without_a_callback_it_is_sent_again_after_fifteen_seconds(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    watch.later(seconds=14)
    watch.deliver()
    assert len(watch.telephone.rings) == 1
    watch.later(seconds=2)
    watch.deliver()
    assert len(watch.telephone.rings) == 2
    assert len(watch.telephone.texts) == 2


def test_a_callback_stops_the_repetition(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    for name in desk_names(watch):
        watch.request(RecordDeliveryStatus(provider_id=name, status="queued"))
    watch.later(minutes=1)
    watch.deliver()
    assert len(watch.telephone.rings) == len(watch.telephone.texts) == 1


def test_call_is_repeated_after_a_crash_while_calling(watch: Driver) -> None:
    watch.request(report())
    assert claim("emergency")
    assert claim("emergency")
    watch.later(seconds=31)
    watch.deliver()
    assert watch.telephone.rings == [(FIRST, REFERENCE)]


@pytest.mark.parametrize("status", ["busy", "no-answer", "failed"])
def test_unreachable_phone_escalates_immediately(watch: Driver, status: str) -> None:
    watch.telephone.planned = [Accepted("CA1")]
    watch.request(report())
    watch.deliver()
    watch.request(RecordDeliveryStatus(provider_id="CA1", status=status))
    assert escalate(watch) == 1
    assert [to for to, _ in watch.telephone.rings] == [FIRST, SECOND]


def test_rejected_number_escalates_immediately(watch: Driver) -> None:
    watch.telephone.planned = [Refused("twilio 21211")]
    watch.request(report())
    watch.deliver()
    assert watch.emitted("page_accepted") == []
    assert escalate(watch) == 1
    assert watch.telephone.rings[-1] == (SECOND, REFERENCE)
    assert len(watch.emitted("page_accepted")) == 1


def test_rate_limited_provider_is_retried_within_seconds(watch: Driver) -> None:
    watch.telephone.planned = [NotTaken("twilio 20429"), NotTaken("twilio 20429")]
    watch.request(report())
    watch.deliver()
    watch.later(seconds=2)
    watch.deliver()
    assert len(watch.telephone.rings) == 2
    assert len(watch.emitted("page_accepted")) == 1


def test_a_key_press_stops_everything(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    watch.later(hours=1)
    assert escalate(watch) == 0
    assert len(watch.telephone.rings) == 1
    assert watch.telephone.ended == [], "the call in which it was pressed goes on"
    assert [each.state for each in watch.deliveries()] == ["delivered", "sent"]
    taken = row(watch)
    assert (taken.state, taken.acknowledged_by) == ("acknowledged", "*** ** 011")


def test_page_is_not_sent_if_the_incident_is_acknowledged_first(watch: Driver) -> None:
    watch.request(report())
    watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    watch.deliver()
    assert watch.telephone.rings == []
    assert {each.state for each in watch.deliveries()} == {"expired"}


def test_first_acknowledgement_wins(watch: Driver) -> None:
    watch.request(report())
    earlier = clock.now() - timedelta(minutes=1)
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST, at=earlier))
    again = watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    assert (again.acknowledged_at, again.acknowledged_by) == (earlier, "*** ** 011")
    assert len(watch.emitted("incident_acknowledged")) == 1


def test_nobody_acknowledges_in_the_future(watch: Driver) -> None:
    watch.request(report())
    later = clock.now() + timedelta(hours=1)
    taken = watch.request(AcknowledgeIncident(reference=REFERENCE, at=later), DUTY)
    assert taken.acknowledged_at is not None
    assert taken.acknowledged_at < later


@pytest.mark.parametrize(
    ("actor", "code"),
    [
        (Actor(), "RoleMissing"),
        (Actor(audience="contractor", user_id="x", firm_id="f", utility=UTILITY), "RoleMissing"),
        (staff("caseworker"), "RoleMissing"),
        (staff("duty_officer", utility=""), "RoleMissing"),
        (staff("duty_officer", utility=OTHER_UTILITY), "IncidentNotFound"),
    ],
)
def test_unauthorised_actors_cannot_acknowledge(watch: Driver, actor: Actor, code: str) -> None:
    watch.request(report())
    assert watch.refused(AcknowledgeIncident(reference=REFERENCE), actor) == code
    assert row(watch).state == "reported"


def test_contractor_cannot_acknowledge_as_a_phone(watch: Driver) -> None:
    watch.request(report())
    contractor = Actor(audience="contractor", user_id="x", firm_id="f", utility=UTILITY)
    pressed = AcknowledgeIncident(reference=REFERENCE, phone=FIRST)
    assert watch.refused(pressed, contractor) == "RoleMissing"


def test_unknown_incident_cannot_be_acknowledged_or_closed(watch: Driver) -> None:
    assert watch.refused(AcknowledgeIncident(reference="A-222222"), DUTY) == "IncidentNotFound"
    closing = ResolveIncident(reference="A-222222", note="Ingenting")
    assert watch.refused(closing, DUTY) == "IncidentNotFound"


def test_the_duty_officer_closes_it_once(watch: Driver) -> None:
    watch.request(report())
    closed = watch.request(ResolveIncident(reference=REFERENCE, note="Reparert"), DUTY)
    assert closed.state == "resolved"
    again = watch.request(ResolveIncident(reference=REFERENCE, note="En gang til"), DUTY)
    assert (again.note, again.resolved_at) == ("Reparert", closed.resolved_at)
    watch.later(hours=1)
    assert escalate(watch) == 0
    assert watch.request(ListIncidents(open_only=True), DUTY).items == []
    assert len(watch.request(ListIncidents(), DUTY).items) == 1


@pytest.mark.parametrize(
    ("actor", "code"),
    [
        (staff("caseworker"), "RoleMissing"),
        (staff("duty_officer", utility=OTHER_UTILITY), "IncidentNotFound"),
    ],
)
def test_unauthorised_actors_cannot_close_an_incident(
    watch: Driver, actor: Actor, code: str
) -> None:
    watch.request(report())
    assert watch.refused(ResolveIncident(reference=REFERENCE, note="Nei"), actor) == code


def test_nobody_sees_another_utilitys_incidents(watch: Driver) -> None:
    watch.request(report())
    other = staff("duty_officer", utility=OTHER_UTILITY)
    assert watch.request(ListIncidents(), other).items == []
    assert watch.refused(ListIncidents(), staff("editor")) == "RoleMissing"


def test_on_call_list_is_published_with_an_increasing_revision(watch: Driver) -> None:
    watch.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[SECOND])), DUTY)
    reported = watch.emitted("on_call_changed")
    assert [each["revision"] for each in reported] == [1, 2]
    assert reported[-1]["phones"] == [SECOND]
    watch.request(report())
    watch.deliver()
    assert watch.telephone.rings == [(SECOND, REFERENCE)]


@pytest.mark.parametrize("actor", [staff("caseworker"), staff("duty_officer", utility="annen")])
def test_unauthorised_actors_cannot_change_the_on_call_list(watch: Driver, actor: Actor) -> None:
    wanted = SetOnCall(utility=UTILITY, on_call=OnCall(phones=[SECOND]))
    assert watch.refused(wanted, actor) == "RoleMissing"


def test_with_nobody_on_call_the_report_is_kept_and_left_to_the_lifeline(driver: Driver) -> None:
    driver.request(report())
    driver.deliver()
    assert driver.telephone.rings == []
    assert driver.emitted("page_accepted") == []
    assert row(driver).state == "reported"


def test_emergencies_do_not_wait_for_other_lanes(watch: Driver) -> None:
    watch.request(report())
    assert claim("ordinary") == []
    assert claim("code") == []
    assert claim("emergency")


def test_an_auditor_reads_incidents_and_changes_none(watch: Driver) -> None:
    watch.request(report())
    auditor = staff("auditor")
    assert [each.reference for each in watch.request(ListIncidents(), auditor).items] == [REFERENCE]
    assert watch.request(GetIncident(reference=REFERENCE), auditor).log
    assert watch.refused(ResolveIncident(reference=REFERENCE, note="Nei"), auditor) == "RoleMissing"


def test_a_report_with_an_old_incidents_reference_is_a_new_incident(watch: Driver) -> None:
    watch.request(
        report(reported_at=clock.now() - timedelta(hours=25)).model_copy(update={"taken": True})
    )
    request = report()
    first, repeated = watch.request(request), watch.request(request)
    watch.deliver()

    assert first.reference == repeated.reference != REFERENCE
    assert len(watch.telephone.rings) == 1

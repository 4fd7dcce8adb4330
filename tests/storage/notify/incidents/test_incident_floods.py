"""Floods of emergency reports: each is stored and announced without swamping the on-call phone."""

from __future__ import annotations

from collections import Counter

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.notify.contract.operations.closing import ResolveIncident, ResolveSource
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.taking import (
    AcknowledgeIncident,
    HearIncident,
    PassOnIncident,
)
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from services.notify.contract.types.incidents import IncidentRow
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery.rules.call_limits import MAX_BATCHED_CALLS, MAX_CALLS
from services.notify.delivery.rules.outcome import NotTaken, Refused
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import incident_list, incidents
from services.notify.incidents.sweeps import escalate_incidents
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver, code_issued, staff
from tests.storage.notify.incidents.test_incidents import DUTY, FIRST, SECOND, SEED, watch
from tests.storage.notify.incidents.test_incidents import report as burst_main
from tests.storage.notify.incidents.test_taking import hang_up, texted
from tests.storage.notify.locks import locked

pytestmark = pytest.mark.slow

__all__ = ["watch"]


def send(driver: Driver, reference: str, source: str, count: int = 1, severity: int = 1) -> None:
    """Submit a report from a source and send the resulting pages."""
    report(driver, reference, source, count, severity)
    deliver(driver)


def report(driver: Driver, reference: str, source: str, count: int = 1, severity: int = 1) -> None:
    """Submit a report; `count` is the number of reports that the source has sent."""
    reported = EmergencyReport(
        reference=reference,
        utility=UTILITY,
        reported_at=clock.now(),
        place=Place(address="Storgata 1"),
        description=f"Hendelse {reference}",
        severity=severity,
        reporter=Reporter(name="Kari Eksempel", phone="+4799900009"),
        source=source,
        source_count=count,
    )
    driver.request(ReportEmergency(report=reported))


def deliver(driver: Driver) -> None:
    """Send the due deliveries and mark each call as answered and in progress."""
    driver.deliver()
    for row in driver.deliveries():
        if row.state == "sent" and row.provider_id:
            driver.request(RecordDeliveryStatus(provider_id=row.provider_id, status="in-progress"))


def flood(driver: Driver, source: str, count: int) -> list[str]:
    """Submit `count` reports from one source and return their references."""
    references = [f"{source}-{number:03}" for number in range(1, count + 1)]
    for number, reference in enumerate(references, start=1):
        send(driver, reference, source, number)
    return references


def sweep(driver: Driver) -> int:
    """Run the escalation task, send its deliveries and return its count."""
    with begin(SYSTEM) as work:
        count = escalate_incidents(work)
    deliver(driver)
    return count


def rows(driver: Driver) -> dict[str, IncidentRow]:
    """Return the duty centre's incident list by reference, in display order."""
    return {row.reference: row for row in driver.request(ListIncidents(), DUTY).items}


def test_flood_causes_only_a_few_calls_and_sms(watch: Driver) -> None:
    references = flood(watch, "S", 40)
    assert [reference for _, reference in watch.telephone.rings] == references[:3]
    assert len(watch.telephone.texts) == 3
    watch.later(seconds=75)
    assert sweep(watch) == 37
    assert watch.telephone.more == [0, 0, 0, 36]
    assert "36 meldinger til" in watch.telephone.texts[-1][1]
    assert len(watch.telephone.texts) == 4
    assert all(row.paged_at for row in rows(watch).values())
    reported = {each for event in watch.emitted("page_accepted") for each in event["also"]}
    assert len(reported) == 36


def test_one_call_covers_more_incidents_than_the_batch_size(
    watch: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(incidents, "BATCH_SIZE", 5)
    for number in range(20):
        report(watch, f"S-{number}", "S", 9)
    watch.later(seconds=11)
    sweep(watch)
    assert watch.telephone.more == [19]
    assert "19 meldinger til" in watch.telephone.texts[-1][1]
    (reported,) = watch.emitted("page_accepted")
    assert len(reported["also"]) == 19
    watch.later(seconds=75)
    assert sweep(watch) == 0


def test_another_source_is_texted_at_once_and_leads_the_next_call(watch: Driver) -> None:
    flood(watch, "S", 10)
    send(watch, "REAL", "T")
    assert "Hendelse REAL" in watch.telephone.texts[-1][1]
    assert len(watch.telephone.rings) == MAX_CALLS
    assert watch.emitted("page_accepted")[-1]["reference"] == "REAL"
    assert sweep(watch) == 0
    watch.later(seconds=75)
    assert sweep(watch) == 8
    assert watch.telephone.rings[-1] == (FIRST, "REAL")
    assert len(watch.telephone.texts) == 5


def test_batched_report_is_announced_with_the_next_from_another_source(watch: Driver) -> None:
    report(watch, "S-9", "S", 9)
    watch.later(seconds=11)

    send(watch, "REAL", "T")

    assert (watch.telephone.rings, watch.telephone.more) == ([(FIRST, "REAL")], [1])
    assert all(row.paged_at for row in rows(watch).values())


def test_third_report_gets_no_sms_of_its_own_after_ten_in_a_minute(watch: Driver) -> None:
    for number in range(11):
        report(watch, f"S-{number:02}", f"S{number}", 3)
    deliver(watch)
    assert len(watch.telephone.texts) == 10


def test_limits_are_per_phone_and_reset_each_minute(
    watch: Driver,
) -> None:
    watch.request(SetOnCall(utility=OTHER_UTILITY, on_call=OnCall(phones=[SECOND])), SEED)
    watch.consume(code_issued().model_copy(update={"mobile": FIRST}))
    for utility in (UTILITY, OTHER_UTILITY):
        for number in range(10):
            name = f"{utility}-{number}"
            watch.request(burst_main(reference=name, utility=utility, source=name, source_count=3))
    deliver(watch)

    assert Counter(to for to, _ in watch.telephone.rings) == {FIRST: 3, SECOND: 3}
    assert Counter(to for to, _ in watch.telephone.texts) == {FIRST: 1 + 10, SECOND: 10}

    watch.later(seconds=75)
    watch.telephone.texts.clear()
    for number in range(5):
        report(watch, f"S-{number}", f"S{number}", 3)
    deliver(watch)
    assert len(watch.telephone.texts) == 5


def test_batched_calls_leave_capacity_for_another_source(watch: Driver) -> None:
    for number in range(MAX_BATCHED_CALLS + 2):
        send(watch, f"S-{number}", "S", 10)
        watch.later(seconds=11)
        sweep(watch)
    assert len(watch.telephone.rings) == MAX_BATCHED_CALLS
    send(watch, "REAL", "T")
    assert watch.telephone.rings[-1] == (FIRST, "REAL")


def test_a_call_without_an_answer_is_repeated_within_the_limit(watch: Driver) -> None:
    report(watch, "REAL", "T")
    watch.deliver()
    for second in range(5, 70, 5):
        watch.later(seconds=5)
        watch.deliver()
        assert len(watch.telephone.rings) <= MAX_CALLS, second
    assert len(watch.telephone.rings) == MAX_CALLS
    watch.later(seconds=20)
    watch.deliver()
    assert len(watch.telephone.rings) == MAX_CALLS + 1


def test_calls_the_provider_did_not_accept_do_not_count(watch: Driver) -> None:
    watch.telephone.planned = [NotTaken("twilio 20429")] * 10
    send(watch, "REAL", "T")
    for _ in range(6):
        watch.later(seconds=2)
        watch.deliver()
    assert len(watch.emitted("page_accepted")) == 1


@pytest.mark.parametrize("are_taken", [True, False])
def test_unsent_calls_do_not_count_towards_the_limit(watch: Driver, are_taken: bool) -> None:
    """No calls were placed: the incidents were acknowledged first, or the provider refused them."""
    for name in "ABC":
        report(watch, name, name)
        if are_taken:
            watch.request(AcknowledgeIncident(reference=name), DUTY)
    watch.telephone.planned = [NotTaken("twilio 20429")] * 6
    watch.deliver()

    report(watch, "REAL", "T")

    assert "REAL" in [each.subject for each in watch.deliveries() if each.channel == "call"]


def test_failed_batched_call_escalates_all_its_incidents(watch: Driver) -> None:
    for number in range(4):
        send(watch, f"S-{number}", "S", 9)
    watch.later(seconds=11)
    watch.telephone.planned = [Refused("twilio 21211")]
    sweep(watch)
    assert sweep(watch) == 4
    assert [phone for phone, _ in watch.telephone.rings] == [FIRST, SECOND]
    assert watch.telephone.more == [3, 3]


def shared_call(driver: Driver) -> str:
    """Make one call about three reports, and return the one that it names."""
    report(driver, "GRAVE", "S", 9)
    report(driver, "MILD", "S", 9, severity=3)
    report(driver, "LEAD", "S", 8)
    driver.later(seconds=11)
    sweep(driver)
    assert (driver.telephone.rings, driver.telephone.more) == ([(FIRST, "LEAD")], [2])
    return "LEAD"


def taken(driver: Driver) -> set[str]:
    return {name for name, row in rows(driver).items() if row.state == "acknowledged"}


def test_key_press_acknowledges_only_the_report_that_was_read_out(watch: Driver) -> None:
    watch.request(AcknowledgeIncident(reference=shared_call(watch), phone=FIRST))
    assert taken(watch) == {"LEAD"}
    assert watch.request(HearIncident(reference="LEAD", phone=FIRST)).waiting == ["GRAVE", "MILD"]
    watch.request(AcknowledgeIncident(reference="GRAVE", phone=FIRST))
    assert watch.request(HearIncident(reference="GRAVE", phone=FIRST)).waiting == ["MILD"]


def test_each_reply_acknowledges_one_report_and_counts_the_rest(watch: Driver) -> None:
    shared_call(watch)
    assert "2 til venter, først: KRITISK" in watch.request(texted()).said
    assert taken(watch) == {"LEAD"}
    assert "Én til venter" in watch.request(texted()).said
    assert taken(watch) == {"LEAD", "GRAVE"}


def test_unheard_reports_escalate_after_their_full_time_in_one_call(watch: Driver) -> None:
    for number in range(30):
        report(watch, f"S-{number}", "S", 9)
    watch.later(seconds=11)
    sweep(watch)
    watch.request(AcknowledgeIncident(reference=watch.telephone.rings[0][1], phone=FIRST))
    hang_up(watch)
    watch.later(seconds=290)
    assert sweep(watch) == 0
    watch.later(seconds=11)
    assert sweep(watch) == 29
    assert [phone for phone, _ in watch.telephone.rings] == [FIRST, SECOND]


def test_key_3_at_a_later_report_passes_on_the_rest_of_the_call(watch: Driver) -> None:
    watch.request(AcknowledgeIncident(reference=shared_call(watch), phone=FIRST))
    watch.request(PassOnIncident(reference="GRAVE", phone=FIRST))
    assert sweep(watch) == 2


def test_portal_acknowledgement_covers_one_incident(watch: Driver) -> None:
    flood(watch, "S", 8)
    watch.later(seconds=75)
    sweep(watch)
    _, lead = watch.telephone.rings[-1]
    watch.request(AcknowledgeIncident(reference=lead), DUTY)
    assert [row.state for row in rows(watch).values()].count("acknowledged") == 1


def test_unacknowledged_flood_escalates_in_a_single_call(watch: Driver) -> None:
    flood(watch, "S", 8)
    watch.later(seconds=75)
    sweep(watch)
    watch.later(seconds=75 + 301)
    assert sweep(watch) == 8
    assert [phone for phone, _ in watch.telephone.rings].count(SECOND) == 1


def test_fourth_report_from_a_network_is_listed_first_and_escalates(
    watch: Driver,
) -> None:
    """Many reporters can share one IP network, as in a hospital or at a mobile operator."""
    send(watch, "CALM", "T", severity=3)
    flood(watch, "S", 3)
    for reference in ("CALM", "S-001", "S-002", "S-003"):
        watch.request(AcknowledgeIncident(reference=reference), DUTY)
    watch.later(minutes=2)
    report(watch, "GRAVE", "S", 4)
    assert sweep(watch) == 0, "it waits a moment for more"
    watch.later(seconds=11)
    sweep(watch)
    assert list(rows(watch)) == ["GRAVE", "S-003", "S-002", "S-001", "CALM"]
    hang_up(watch)
    watch.later(seconds=45)
    assert sweep(watch) == 1
    assert watch.telephone.rings[-2:] == [(FIRST, "GRAVE"), (SECOND, "GRAVE")]


def test_a_flood_leaves_the_list_room_for_others(
    watch: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(incident_list, "MAX_LISTED", 4)
    report(watch, "REAL", "T", severity=4)
    for number in range(1, 7):
        report(watch, f"S-{number}", "S", number)
    assert list(rows(watch)) == ["S-3", "S-2", "S-1", "REAL"]


def test_list_shows_the_count_per_source_and_hides_no_other_report(watch: Driver) -> None:
    send(watch, "REAL", "T")
    flood(watch, "S", 5)
    listed = rows(watch)
    assert list(listed)[-2:] == ["S-005", "S-004"]
    assert listed["REAL"].same_source == 1
    assert listed["S-001"].same_source == 5


def test_a_flood_is_closed_at_once(watch: Driver) -> None:
    send(watch, "REAL", "T")
    flood(watch, "S", 5)
    watch.request(ResolveIncident(reference="S-001", note="Falsk"), DUTY)
    only = [f"S-00{number}" for number in range(1, 6)]
    closing = ResolveSource(reference="S-002", only=only, note="Falske meldinger")
    with_real = closing.model_copy(update={"only": [*only, "REAL"]})
    assert watch.refused(with_real, DUTY) == "InvalidRequest"
    assert watch.request(closing, DUTY).count == 4
    assert watch.request(closing, DUTY).count == 0
    assert [row.reference for row in watch.request(ListIncidents(open_only=True), DUTY).items] == [
        "REAL"
    ]
    watch.later(hours=1)
    assert sweep(watch) == 1


def test_invalid_requests_to_close_a_flood_are_rejected(watch: Driver) -> None:
    send(watch, "S-1", "S")
    send(watch, "OLD", "")
    closing = ResolveSource(reference="S-1", note="Falske meldinger")
    assert watch.refused(closing, staff("caseworker")) == "RoleMissing"
    other = staff("duty_officer", utility=OTHER_UTILITY)
    assert watch.refused(closing, other) == "IncidentNotFound"
    unknown = ResolveSource(reference="OLD", note="Falske meldinger")
    assert watch.refused(unknown, DUTY) == "IncidentNotFound"


def test_log_shows_a_shared_call_but_no_earlier_calls(watch: Driver) -> None:
    send(watch, "OLD", "S")
    watch.later(minutes=1)
    send(watch, "NEW", "S", 2)
    watch.later(minutes=6)
    sweep(watch)

    assert watch.telephone.rings[-1] == (SECOND, "OLD")
    log = watch.request(GetIncident(reference="NEW"), DUTY).log
    assert [entry.phone for entry in log if entry.kind == "ring"] == [FIRST, SECOND]


def test_new_report_is_paged_without_waiting_for_a_locked_incident(watch: Driver) -> None:
    report(watch, "S-9", "S", 9)
    watch.later(seconds=11)
    with locked(Incident):
        send(watch, "REAL", "T")
    assert (watch.telephone.rings, watch.telephone.more) == ([(FIRST, "REAL")], [0])


def test_reports_without_a_source_are_not_counted_as_one_network(watch: Driver) -> None:
    for reference in ("ONE", "TWO"):
        report(watch, reference, "")
    assert [row.same_source for row in rows(watch).values()] == [0, 0]


def test_escalations_leave_room_for_new_reports(watch: Driver) -> None:
    watch.request(SetOnCall(utility=UTILITY, on_call=OnCall(phones=[FIRST])), SEED)
    for number in range(90):
        report(watch, f"OLD-{number}", f"S{number}")
    for _ in range(2):  # the first page, then the escalation
        deliver(watch)
        watch.later(minutes=6)
        sweep(watch)
    watch.telephone.texts.clear()
    for name in "ABCDE":
        send(watch, name, name)

    assert len(watch.telephone.texts) == 5
    assert all(rows(watch)[name].paged_at for name in "ABCDE")

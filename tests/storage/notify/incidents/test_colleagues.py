"""Incident ownership in the duty centre: taking over, asking a colleague and joining reports."""

from __future__ import annotations

import os
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from sqlalchemy import text

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.notify.contract.operations.closing import ReopenIncident, ResolveIncident
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.handling import DescribeIncident, RecordStep
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.operations.joining import JoinIncidents, PartIncident
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.roster import ListRosters
from services.notify.contract.operations.shift_notes import ListShiftNotes, WriteShiftNote
from services.notify.contract.operations.taking import (
    AcknowledgeByText,
    AcknowledgeIncident,
    AskColleague,
    HearIncident,
    PassOnIncident,
    RingNext,
    TakeOverIncident,
)
from services.notify.contract.types.incidents import IncidentView
from services.notify.incidents.operations import joining
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver, staff
from tests.storage.notify.incidents.test_incidents import (
    DUTY,
    FIRST,
    REFERENCE,
    SECOND,
    SEED,
    escalate,
    report,
    watch,
)
from tests.support.waiting import until

__all__ = ["watch"]
KOLBEIN = staff("duty_officer").model_copy(update={"user_id": "kolbein", "name": "Kolbein Kollega"})
OTHER = "A-222222"
RACES = int(os.environ.get("RACES", "1"))
"""The number of incidents that 200 officers race to acknowledge."""
WAITING = text("SELECT count(*) FROM pg_locks WHERE NOT granted")


@pytest.fixture
def two(watch: Driver) -> Driver:
    """The service with duty officers Vera and Kolbein, who both have mobile numbers."""
    for who, mobile in ((DUTY, FIRST), (KOLBEIN, SECOND)):
        known = {"person_id": who.user_id, "name": who.name, "mobile": mobile}
        watch.know_nora(**known, staff_of=[UTILITY], staff_roles=["duty_officer"])
    return watch


def page(driver: Driver, reference: str = REFERENCE) -> IncidentView:
    """Return the incident as Vera sees it."""
    return driver.request(GetIncident(reference=reference), DUTY)


def test_one_of_200_concurrent_acknowledgements_wins_and_all_see_who(watch: Driver) -> None:
    officers = [
        DUTY.model_copy(update={"user_id": f"v{number}", "name": f"Vakt {number}"})
        for number in range(200)
    ]

    for race in range(RACES):
        reference = f"A-{race:06}"
        watch.request(report(reference=reference, source=reference))

        def take(officer: Actor, wanted: str = reference) -> str:
            return str(
                watch.request(AcknowledgeIncident(reference=wanted), officer).acknowledged_by
            )

        with ThreadPoolExecutor(10) as at_once:
            reported = Counter(at_once.map(take, officers))
        assert (len(reported), sum(reported.values())) == (1, 200)
        taken = watch.emitted("incident_acknowledged")
        assert [each["by"] for each in taken if each["reference"] == reference] == list(reported)


def test_takeover_changes_the_owner_and_notifies_the_previous_one(two: Driver) -> None:
    two.request(report())
    assert two.refused(TakeOverIncident(reference=REFERENCE), KOLBEIN) == "IncidentMovedOn"
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    two.deliver()
    two.telephone.texts.clear()
    two.request(RecordStep(reference=REFERENCE, step="arrive"), DUTY)
    for _ in range(2):
        two.request(TakeOverIncident(reference=REFERENCE), KOLBEIN)
    two.deliver()
    ((to, words),) = two.telephone.texts
    assert to == FIRST
    assert words.startswith("Kolbein Kollega har tatt over hendelsen etter deg: Storgata 1.")
    taken = page(two)
    assert (taken.state, taken.acknowledged_by_id) == ("on_site", "kolbein")
    assert (taken.log[-1].kind, taken.log[-1].text) == ("take_over", DUTY.name)
    reported = [(each["what"], each["by"]) for each in two.emitted("incident_changed")]
    assert reported == [("arrive", DUTY.name), ("take_over", KOLBEIN.name)]


def test_ownership_moves_only_when_the_asked_colleague_presses_1(two: Driver) -> None:
    two.request(report())
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    for person, mobile in (("ada", None), ("birk", "+4799900022")):
        two.know_nora(
            person_id=person,
            name=person.title(),
            mobile=mobile,
            staff_of=[UTILITY],
            staff_roles=["duty_officer"],
        )
    assert [each.name for each in page(two).colleagues] == ["Birk", KOLBEIN.name]
    two.request(AskColleague(reference=REFERENCE, person_id="kolbein"), DUTY)
    two.deliver()
    to, words = next(each for each in two.telephone.texts if "ber deg" in each[1])
    assert (to, words[:36]) == (SECOND, "Vera Vakt ber deg ta over. KRITISK. ")
    assert two.telephone.rings == [(SECOND, REFERENCE)]
    for other in (PassOnIncident, AcknowledgeIncident):  # from a phone that was not asked
        two.request(other(reference=REFERENCE, phone="+4799900077"))
    received = two.request(HearIncident(reference=REFERENCE, phone=SECOND))
    assert (received.asked_by, received.taken_by) == (DUTY.name, ""), "no new alarm"
    waiting = page(two)
    assert (waiting.acknowledged_by, waiting.asked) == (DUTY.name, KOLBEIN.name)
    assert waiting.asked_id == "kolbein"
    assert ("ask_colleague", KOLBEIN.name) in [(each.kind, each.text) for each in waiting.log]
    assert two.request(AcknowledgeByText(phone=FIRST, at=clock.now())).outcome != "taken"
    assert two.request(AcknowledgeByText(phone=SECOND, at=clock.now())).outcome == "taken"
    taken = page(two)
    assert (taken.acknowledged_by, taken.asked) == (KOLBEIN.name, "")


@pytest.mark.parametrize("ended", ["no-answer", "completed"])
def test_requester_is_notified_when_the_colleague_does_not_take_over(
    two: Driver, ended: str
) -> None:
    two.request(report())
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    two.request(AskColleague(reference=REFERENCE, person_id="kolbein"), DUTY)
    two.deliver()
    two.telephone.texts.clear()
    (call,) = (each for each in two.deliveries() if each.channel == "call" and each.provider_id)
    for _ in range(2):
        two.request(RecordDeliveryStatus(provider_id=call.provider_id or "", status=ended))
    two.deliver()
    ((to, words),) = two.telephone.texts
    assert to == FIRST
    assert words.startswith("Kolbein Kollega har ikke tatt over. Du har fortsatt hendelsen: Storga")
    two.request(AcknowledgeByText(phone=SECOND, at=clock.now()))
    assert page(two).acknowledged_by == KOLBEIN.name, "it is not too late"


def test_colleague_who_declines_ends_the_request(two: Driver) -> None:
    two.request(report())
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    two.request(AskColleague(reference=REFERENCE, person_id="kolbein"), DUTY)
    two.deliver()
    two.request(PassOnIncident(reference=REFERENCE, phone=SECOND))
    two.deliver()
    assert two.telephone.texts[-1][0] == FIRST
    reported = page(two)
    assert (reported.acknowledged_by, reported.asked) == (DUTY.name, "")


def test_asked_colleague_also_takes_over_reports_joined_meanwhile(two: Driver) -> None:
    for reference in (REFERENCE, OTHER):
        two.request(report(reference=reference, source=reference))
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    two.request(AskColleague(reference=REFERENCE, person_id="kolbein"), DUTY)
    two.deliver()
    two.request(JoinIncidents(reference=REFERENCE, into=OTHER), DUTY)
    two.request(AcknowledgeIncident(reference=REFERENCE, phone=SECOND))
    assert page(two, OTHER).acknowledged_by == KOLBEIN.name


def test_only_duty_officers_can_be_asked_and_only_for_open_incidents(two: Driver) -> None:
    two.request(report())
    two.know_nora(staff_of=[UTILITY], staff_roles=["caseworker"])
    requested = AskColleague(reference=REFERENCE, person_id="nora")
    assert two.refused(requested, DUTY) == "ColleagueNotFound"
    two.request(ResolveIncident(reference=REFERENCE, note="Reparert"), DUTY)
    late = AskColleague(reference=REFERENCE, person_id="kolbein")
    assert two.refused(late, DUTY) == "IncidentMovedOn"


@pytest.mark.parametrize(("phones", "has_one"), [([FIRST], True), ([FIRST, SECOND], False)])
def test_an_incident_says_if_nobody_else_will_be_called(two: Driver, phones, has_one) -> None:
    two.request(SetOnCall(utility=UTILITY, on_call={"phones": phones}), SEED)
    two.request(report())
    assert page(two).has_one_phone == has_one
    assert two.request(ListRosters(), DUTY).has_backup != has_one


def test_passing_on_pages_the_next_officer_immediately(two: Driver) -> None:
    two.request(report())
    two.deliver()
    assert escalate(two) == 0
    two.request(RingNext(reference=REFERENCE), DUTY)
    assert escalate(two) == 1
    assert [to for to, _ in two.telephone.rings] == [FIRST, SECOND]
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    assert two.refused(RingNext(reference=REFERENCE), DUTY) == "IncidentMovedOn"
    assert ("ring_next", DUTY.name) in [(each.kind, each.by) for each in page(two).log]


@pytest.fixture
def joined(two: Driver) -> Driver:
    """The test driver with two merged reports of one leak; the first lists an electrical hazard."""
    two.request(report(hazards=["electricity"], source="one"))
    two.later(minutes=1)
    two.request(report(reference=OTHER, hazards=["ice"], source="other"))
    two.request(JoinIncidents(reference=REFERENCE, into=OTHER), DUTY)
    return two


def test_two_reports_of_one_leak_are_one_incident_with_all_dangers(joined: Driver) -> None:
    (row,) = joined.request(ListIncidents(), DUTY).items
    assert (row.reference, row.state, row.hazards) == (
        OTHER,
        "acknowledged",
        ["ice", "electricity"],
    )
    assert [each.reference for each in row.joined] == [REFERENCE]
    joined.later(hours=1)
    assert escalate(joined) == 0
    joined.request(RecordStep(reference=REFERENCE, step="send_crew"), DUTY)
    assert (page(joined, OTHER).state, page(joined).part_of) == ("crew_sent", OTHER)


def test_joining_merges_details_and_notifies_the_displaced_officer(two: Driver) -> None:
    two.request(report(severity=2, source="one"))
    two.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    two.request(DescribeIncident(reference=REFERENCE, severity=2, streets="Torget"), DUTY)
    two.request(report(reference=OTHER, severity=1, water_off="yes", source="other"))
    two.request(RecordStep(reference=OTHER, step="shut_off"), KOLBEIN)
    two.request(RecordStep(reference=OTHER, step="start_repair"), KOLBEIN)
    streets = "Storgata\nTorget"
    found = DescribeIncident(reference=OTHER, severity=1, streets=streets, crew="Lag 2")
    two.request(found, KOLBEIN)
    two.deliver()
    two.telephone.texts.clear()
    two.request(JoinIncidents(reference=OTHER, into=REFERENCE), DUTY)
    whole = page(two)
    assert (whole.severity, whole.state, whole.water_off) == (1, "under_repair", "yes")
    assert (whole.acknowledged_by, whole.is_water_off) == (DUTY.name, True)
    assert (whole.facts.streets, whole.facts.crew) == ("Torget\nStorgata", "Lag 2")
    two.deliver()
    ((to, words),) = two.telephone.texts
    assert to == SECOND
    assert words.startswith("Vera Vakt har tatt over hendelsen etter deg")


def test_unacknowledged_report_goes_to_the_owner_of_the_joined_incident(two: Driver) -> None:
    two.request(report(source="one"))
    two.request(report(reference=OTHER, source="other"))
    two.request(AcknowledgeIncident(reference=OTHER), KOLBEIN)
    two.request(JoinIncidents(reference=OTHER, into=REFERENCE), DUTY)
    assert page(two).acknowledged_by == KOLBEIN.name


def test_log_names_each_entrys_report_and_has_no_duplicates(joined: Driver) -> None:
    joined.request(ResolveIncident(reference=OTHER, note="Skiftet kran"), DUTY)
    log = page(joined, OTHER).log
    assert [(entry.kind, entry.report) for entry in log] == [
        ("report", REFERENCE),
        ("report", ""),
        ("acknowledge", ""),
        ("join", ""),
        ("resolve", ""),
    ]


def test_joined_reports_close_and_reopen_together_and_can_be_split(joined: Driver) -> None:
    def states() -> list[str]:
        return [page(joined, each).state for each in (OTHER, REFERENCE)]

    joined.request(ResolveIncident(reference=OTHER, cause="valve", note="Skiftet kran"), DUTY)
    assert (states(), page(joined).cause) == (["resolved"] * 2, "valve")
    joined.request(ReopenIncident(reference=OTHER), DUTY)
    assert states() == ["acknowledged"] * 2
    joined.request(PartIncident(reference=REFERENCE), KOLBEIN)
    taken = {
        row.reference: row.acknowledged_by for row in joined.request(ListIncidents(), DUTY).items
    }
    assert taken == {OTHER: DUTY.name, REFERENCE: KOLBEIN.name}
    reported = [(each["reference"], each["what"]) for each in joined.emitted("incident_changed")]
    assert reported[:3] == [(REFERENCE, "join"), (OTHER, "join"), (REFERENCE, "part")]


@pytest.mark.parametrize("into", [REFERENCE, OTHER])
def test_invalid_joins_are_rejected(two: Driver, into: str) -> None:
    for reference in (REFERENCE, OTHER):
        two.request(report(reference=reference, source=reference))
    two.request(ResolveIncident(reference=OTHER, note="Falsk"), DUTY)
    assert two.refused(JoinIncidents(reference=REFERENCE, into=into), DUTY) == "NotToBeJoined"


def test_concurrent_joins_do_not_nest_incidents(two: Driver) -> None:
    last = "A-333333"
    for reference in (REFERENCE, OTHER, last):
        two.request(report(reference=reference, source=reference))
    late = JoinIncidents(reference=REFERENCE, into=OTHER)
    with ThreadPoolExecutor(1) as colleague:
        with begin(DUTY) as work:
            joining.join_incidents(JoinIncidents(reference=OTHER, into=last), work)
            refused = colleague.submit(two.refused, late, KOLBEIN)
            until(lambda: work.session.scalar(WAITING), what="the colleague to wait")
        assert refused.result() == "NotToBeJoined"
    assert {row.reference for row in two.request(ListIncidents(), DUTY).items} == {REFERENCE, last}


def test_shift_notes_are_visible_only_within_the_utility(watch: Driver) -> None:
    for note in ("Alt rolig", "Kran 12 i Storgata er stengt"):
        watch.request(WriteShiftNote(text=note), DUTY)
    (latest, earlier) = watch.request(ListShiftNotes(), KOLBEIN).items
    assert (latest.text, latest.by, earlier.text) == (
        "Kran 12 i Storgata er stengt",
        DUTY.name,
        "Alt rolig",
    )
    neighbour = staff("duty_officer", utility=OTHER_UTILITY)
    assert watch.request(ListShiftNotes(), neighbour).items == []
    assert watch.refused(WriteShiftNote(text="Hei"), staff("caseworker")) == "RoleMissing"
    assert watch.refused(ListShiftNotes(), staff("caseworker")) == "RoleMissing"
    written = ("shift_note_written.v1", {"utility_id": UTILITY, "by": DUTY.name})
    assert watch.audit_log("shift_note") == [written, written]


def test_no_takeover_sms_is_sent_to_the_new_owners_own_phone(two: Driver) -> None:
    for reference in (REFERENCE, OTHER):
        two.request(report(reference=reference, source=reference))
        two.request(AcknowledgeIncident(reference=reference), DUTY)

    two.request(JoinIncidents(reference=OTHER, into=REFERENCE), DUTY)
    two.know_nora(revision=2, person_id="kolbein", mobile=FIRST)  # they share a phone
    two.request(TakeOverIncident(reference=REFERENCE), KOLBEIN)

    assert "incident_taken_over" not in [each.message for each in two.deliveries()]


def test_previous_owner_without_a_mobile_gets_no_takeover_sms(watch: Driver) -> None:
    watch.know_nora(person_id="kolbein", mobile=SECOND)
    for reference in (REFERENCE, OTHER):
        watch.request(report(reference=reference, source=reference))
        watch.request(AcknowledgeIncident(reference=reference), DUTY)

    watch.request(TakeOverIncident(reference=REFERENCE), KOLBEIN)
    watch.request(JoinIncidents(reference=OTHER, into=REFERENCE), KOLBEIN)

    assert "incident_taken_over" not in [each.message for each in watch.deliveries()]

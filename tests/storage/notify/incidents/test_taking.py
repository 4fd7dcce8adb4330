"""Acknowledging by phone: replying `1` to the SMS, and calls that end unacknowledged."""

from __future__ import annotations

import pytest

from services.chassis import clock
from services.chassis.messages import Actor
from services.notify.contract.operations.deliveries import RecordDeliveryStatus
from services.notify.contract.operations.taking import (
    AcknowledgeByText,
    AcknowledgeIncident,
    HearIncident,
    PassOnIncident,
)
from services.notify.contract.types.emergencies import Place, Reporter
from services.notify.delivery.model.deliveries import Delivery
from tests.storage.notify.driver import OTHER_UTILITY, UTILITY, Driver
from tests.storage.notify.incidents.test_incidents import (
    DUTY,
    FIRST,
    REFERENCE,
    SECOND,
    escalate,
    report,
    row,
    watch,
)
from tests.storage.notify.locks import locked

__all__ = ["watch"]


def texted(phone: str = FIRST) -> AcknowledgeByText:
    """Build the request for an SMS reply of `1`."""
    return AcknowledgeByText(phone=phone, at=clock.now())


def hang_up(driver: Driver) -> None:
    """Mark each SMS as delivered and each call as completed."""
    for sent in driver.deliveries():
        reported = "completed" if sent.channel == "call" else "delivered"
        driver.request(RecordDeliveryStatus(provider_id=sent.provider_id or "", status=reported))


@pytest.mark.parametrize(("severity", "rung"), [(1, [FIRST, SECOND]), (2, [FIRST])])
def test_unacknowledged_critical_call_escalates_within_a_minute(
    watch: Driver, severity: int, rung: list[str]
) -> None:
    watch.request(report(severity=severity))
    watch.deliver()
    hang_up(watch)
    watch.later(seconds=20)
    assert escalate(watch) == 0
    watch.later(seconds=11)
    escalate(watch)
    assert [to for to, _ in watch.telephone.rings] == rung


def test_acknowledged_call_does_not_escalate(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    hang_up(watch)
    watch.later(hours=1)
    assert escalate(watch) == 0


def test_replying_1_acknowledges_the_incident_in_the_sms(watch: Driver) -> None:
    watch.request(report(source="one"))
    watch.later(minutes=1)
    watch.request(report(reference="A-222222", source="other"))
    watch.deliver()
    reported = watch.request(texted())
    assert reported.outcome == "taken"
    assert "Storgata 1. Ring den som meldte: 99 90 00 09." in reported.said
    (taken,) = watch.emitted("incident_acknowledged")
    assert taken["reference"] == "A-222222"
    assert watch.request(texted()).outcome == "taken"
    assert watch.request(texted()).outcome == "nothing_open"


def test_replying_1_acknowledges_the_most_severe_and_lists_the_rest(watch: Driver) -> None:
    watch.request(report(source="one", hazards=["landslide"]))
    watch.later(minutes=1)
    low = {"severity": 4, "place": Place(address="Kaien 2"), "reporter": Reporter()}
    watch.request(report(reference="A-222222", source="other", **low))
    watch.deliver()
    assert watch.request(texted()).said == (
        "Takk. Du har tatt hendelsen: KRITISK. Fare: skred. Storgata 1. "
        "Ring den som meldte: 99 90 00 09. Én til venter: LAV. Kaien 2. Svar 1 for å ta den."
    )
    assert [each["reference"] for each in watch.emitted("incident_acknowledged")] == [REFERENCE]
    assert watch.request(texted()).said == "Takk. Du har tatt hendelsen: LAV. Kaien 2."


def test_other_replies_acknowledge_nothing_and_get_a_hint_while_open(watch: Driver) -> None:
    yes = texted().model_copy(update={"is_one": False})
    watch.request(report())
    watch.deliver()
    assert (
        watch.request(yes).said
        == "Hendelsen er ikke tatt: KRITISK. Storgata 1. Svar bare 1 for å ta den."
    )
    assert row(watch).state == "reported"
    watch.request(texted())
    assert watch.request(yes).said == ""
    watch.request(yes.model_copy(update={"answer": True}))
    assert "text_answer" not in [each.message for each in watch.deliveries()]


def test_late_reply_is_answered_with_the_owners_name(watch: Driver) -> None:
    watch.know_nora(person_id="dagfinn", name="Dagfinn Vakt", mobile=FIRST, staff_of=[UTILITY])
    watch.request(report())
    watch.deliver()
    watch.later(minutes=6)
    escalate(watch)
    watch.request(texted())
    late = watch.request(AcknowledgeIncident(reference=REFERENCE, phone=SECOND))
    assert (late.acknowledged_by, late.acknowledged_phone) == ("Dagfinn Vakt", FIRST)
    assert (late.place, late.reporter_phone) == ("", ""), "nothing of the report"
    reported = watch.request(texted(SECOND))
    assert reported.outcome == "nothing_open"
    assert reported.said == "Dagfinn Vakt har allerede tatt hendelsen: Storgata 1."


def test_call_reads_out_the_report_until_it_is_acknowledged(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    hear = HearIncident(reference=REFERENCE, phone=SECOND)
    received = watch.request(hear)
    assert (received.report.place.address, received.taken_by) == ("Storgata 1", "")
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    assert watch.request(hear).taken_by == "En kollega"
    unknown = HearIncident(reference="A-222222", phone=SECOND)
    assert watch.refused(unknown) == "IncidentNotFound"


def test_officer_can_pass_an_incident_on_by_phone(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    assert escalate(watch) == 0
    watch.request(PassOnIncident(reference=REFERENCE, phone=FIRST))
    assert escalate(watch) == 1
    assert [to for to, _ in watch.telephone.rings] == [FIRST, SECOND]
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=SECOND))
    reported = watch.request(PassOnIncident(reference=REFERENCE, phone=FIRST))
    assert (reported.state, reported.acknowledged_phone) == ("acknowledged", SECOND)
    assert escalate(watch) == 0
    unknown = PassOnIncident(reference="A-222222", phone=FIRST)
    assert watch.refused(unknown) == "IncidentNotFound"


def test_reply_is_answered_by_sms_when_no_direct_response_is_possible(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    reported = watch.request(texted().model_copy(update={"answer": True}))
    watch.deliver()
    assert watch.telephone.texts[-1] == (FIRST, reported.said)
    watch.request(texted("+4799900077").model_copy(update={"answer": True}))
    watch.deliver()
    assert "+4799900077" not in {to for to, _ in watch.telephone.texts}


def test_reply_from_a_phone_that_was_not_paged_reveals_nothing(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    reported = watch.request(texted("+4799900077"))
    assert (reported.outcome, reported.said) == ("not_on_call", "")
    assert row(watch).state == "reported"
    watch.later(hours=23)
    assert watch.request(texted()).outcome == "taken"
    watch.later(hours=2)
    assert watch.request(texted()).outcome == "not_on_call", "the phone was told of it long ago"


def test_duty_centre_sees_the_owners_name_and_phone(watch: Driver) -> None:
    watch.know_nora(person_id="vera", name="Vera Vakt", mobile=FIRST, staff_of=[UTILITY])
    watch.know_nora(person_id="ada", name="Ada", mobile=SECOND, staff_of=[UTILITY])
    watch.know_nora(mobile=FIRST)  # not of the staff
    watch.request(report())
    watch.deliver()
    watch.request(texted())
    taken = row(watch)
    assert (taken.acknowledged_by, taken.acknowledged_phone) == ("Vera Vakt", FIRST)


def test_phone_of_an_inactive_user_is_shown_without_a_name(watch: Driver) -> None:
    watch.know_nora(
        person_id="vera", name="Vera Vakt", mobile=FIRST, staff_of=[UTILITY], active=False
    )
    watch.request(report())
    watch.request(AcknowledgeIncident(reference=REFERENCE, phone=FIRST))
    assert row(watch).acknowledged_by == "*** ** 011"


def test_portal_acknowledgement_records_the_officers_phone(watch: Driver) -> None:
    watch.know_nora(person_id=DUTY.user_id, name=DUTY.name, mobile=SECOND, staff_of=[UTILITY])
    watch.request(report())
    watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY)
    assert row(watch).acknowledged_phone == SECOND


def test_list_shows_the_call_count_and_time_of_the_last_call(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    watch.later(minutes=6)
    escalate(watch)
    seen = row(watch)
    assert seen.calls == 2
    assert seen.paged_at is not None
    assert seen.called_at is not None
    assert (seen.called_at - seen.paged_at).total_seconds() > 300


def test_key_press_ignores_unknown_and_other_utilities_incidents(watch: Driver) -> None:
    watch.request(report())
    unknown = AcknowledgeIncident(reference="A-222222", phone=FIRST)
    assert watch.refused(unknown) == "IncidentNotFound"
    pressed = AcknowledgeIncident(reference=REFERENCE, phone=FIRST)
    assert watch.refused(pressed, Actor(utility=OTHER_UTILITY)) == "IncidentNotFound"
    assert row(watch).state == "reported"


@pytest.mark.parametrize(("minutes", "is_sent"), [(9, True), (11, False)])
def test_answer_to_a_reply_expires_after_ten_minutes(
    watch: Driver, minutes: int, is_sent: bool
) -> None:
    watch.request(report())
    answer = watch.request(texted().model_copy(update={"answer": True})).said
    watch.later(minutes=minutes)
    watch.deliver()
    assert ((FIRST, answer) in watch.telephone.texts) == is_sent


def test_acknowledging_does_not_wait_for_a_worker_that_has_locked_the_call(watch: Driver) -> None:
    watch.request(report())
    watch.deliver()
    with locked(Delivery):
        assert watch.request(AcknowledgeIncident(reference=REFERENCE), DUTY).state == "acknowledged"

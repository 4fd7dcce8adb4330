"""Practice mode sends no messages; the user reads them in the portal instead."""

from __future__ import annotations

from datetime import timedelta

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from services.cases.contract.events.owners import OwnerLinkIssued
from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.chassis.seal import seal
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.practice import PracticeErased
from services.identity.contract.events.utilities import UtilityConfigured
from services.notify.contract.operations.handling import WriteIncidentLog
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.practice import ListPracticeMessages
from services.notify.contract.operations.reporting import ReportEmergency
from services.notify.contract.operations.roster import SetRotation
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from tests.storage.notify.case_events import happened
from tests.storage.notify.driver import CODE, SYSTEM, UTILITY, Driver, code_issued, staff
from tests.support.attentive import SURE

PRACTICE = "ovingsvann-0123456789ab"
PLAYER = staff("duty_officer", utility=PRACTICE)


def report(utility: str, reference: str) -> ReportEmergency:
    """Build an emergency report of a leak."""
    return ReportEmergency(
        report=EmergencyReport(
            reference=reference,
            utility=utility,
            reported_at=clock.now(),
            place=Place(address="Eksempelveien 14"),
            description="Vann i gata",
            severity=1,
            reporter=Reporter(name="Kari"),
        )
    )


@pytest.fixture
def practising(driver: Driver) -> Driver:
    """The service with a practice utility that has a phone on call and a reported leak."""
    driver.know_nora()
    there = UtilityConfigured(
        utility_id=PRACTICE,
        name="ØVELSE Øvingsvann",
        short_name="Øvingsvann",
        duty_phone="+4712345678",
        training=True,
    )
    driver.consume(there, utility=PRACTICE)
    player = PersonChanged(
        person_id="vakt",
        revision=1,
        name="Vera Vakt",
        email="vera@ovingsvann.invalid",
        mobile="+4790000077",
        language="nb",
        firm_ids=[],
        staff_of=[PRACTICE],
        staff_roles=["duty_officer"],
        posts=[{"utility": PRACTICE, "roles": ["duty_officer"]}],
    )
    driver.consume(player, utility=PRACTICE)
    begins_on, hand_over = clock.today() - timedelta(days=1), "08:00"
    turns = {"begins_on": begins_on, "hand_over": hand_over, "days": 7, "people": ["vakt"]}
    driver.request(
        SetRotation.model_validate({"line": "first", "confirmed": SURE, **turns}), PLAYER
    )
    driver.request(report(PRACTICE, "A-222222"))
    driver.consume(code_issued(), utility=PRACTICE)
    driver.deliver()
    return driver


def test_no_phone_rings_and_no_mail_leaves(practising: Driver) -> None:
    phone = practising.telephone
    assert (phone.rings, phone.texts, practising.post.mails) == ([], [], [])
    assert {row.state for row in practising.deliveries()} == {"delivered"}
    assert practising.emitted("on_call_changed") == [], "the lifeline rings nobody either"
    practising.later(minutes=6)
    assert not practising.telephone.rings

    shown = practising.request(ListPracticeMessages(), PLAYER).items
    assert {message.channel for message in shown} == {"call", "sms"}
    assert any("Eksempelveien 14" in message.body for message in shown)
    assert CODE not in " ".join(message.body for message in shown)
    assert practising.refused(ListPracticeMessages(), staff("duty_officer")) == "NotPractising"


def test_ended_practice_is_erased_and_real_data_is_not(practising: Driver) -> None:
    practising.request(report(UTILITY, "A-333333"))
    practising.consume(PracticeErased(utility_id=PRACTICE), utility=PRACTICE)
    assert practising.request(ListIncidents(), PLAYER).items == []
    assert PRACTICE not in stored(SYSTEM)
    assert len(practising.request(ListIncidents(), staff("duty_officer")).items) == 1
    practising.request(WriteIncidentLog(reference="A-333333", text="Sett"), staff("duty_officer"))
    with pytest.raises(ValueError, match="only a practice"):
        practising.consume(PracticeErased(utility_id=UTILITY), utility=PRACTICE)
    with pytest.raises(DBAPIError, match="of a practice"), begin(SYSTEM) as work:
        work.session.execute(text("DELETE FROM incident_entry"))


def stored(actor: Actor) -> str:
    """Return the rows of notify's incident and delivery tables as text."""
    with begin(actor) as work:
        rows = [
            row
            for table in ("delivery", "incident", "incident_entry", "duty_rotation", "utility")
            for row in work.session.execute(text(f"SELECT {table}::text FROM {table}")).scalars()  # noqa: S608 - fixed table names
        ]
    return " ".join(rows)


def test_an_owners_link_is_readable_in_practice(practising: Driver) -> None:
    link = {"recipient": "eier@oving.example", "sealed": seal("abc123"), "asks": True}
    issued = happened(OwnerLinkIssued, **link, expires_at=clock.now() + timedelta(days=60))
    practising.consume(issued, utility=PRACTICE)
    practising.deliver()

    shown = practising.request(ListPracticeMessages(), PLAYER).items
    assert any("/eier/abc123" in message.body for message in shown)

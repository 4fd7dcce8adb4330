"""Event order and repetition affect neither the messages sent nor the stored state."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.contract.events.deficiencies import InformationRequested
from services.cases.contract.events.life import CaseAssigned, CaseWithdrawn
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Envelope, Event
from services.identity.contract.events.firms import FirmChanged
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.secrets import MobileEnrolled
from services.identity.contract.types.firms import FirmEmails
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.recipients import RecipientUnknown
from services.notify.directory.base import Base
from services.notify.directory.model import CaseParty, Contact, FirmContact, FirmStanding
from tests.storage.notify.case_events import FIRM, ITEMS, approved, happened, local, registered
from tests.storage.notify.driver import REACTIONS, SYSTEM, Driver, code_issued

PERSON = {
    "person_id": "nora",
    "name": "Nora Muffe",
    "email": "nora@muffe.example",
    "mobile": "+4799900001",
    "language": "nb",
    "firm_ids": ["muffe"],
    "staff_of": [],
    "staff_roles": [],
}
CHANGED = {name: value for name, value in FIRM.items() if name != "language"}
SMS = "information_requested sms"
"""The SMS that is omitted if notify knew only the firm, not the person, when handling the event."""
KNOWLEDGE: tuple[type[Base], ...] = (Contact, FirmContact, FirmStanding, CaseParty)


def events() -> Sequence[Event]:
    """Return one event of each type that changes stored state."""
    return (
        PersonChanged(revision=1, **PERSON),
        PersonChanged(revision=2, **{**PERSON, "language": "en"}),
        registered(1),
        approved(2),
        FirmChanged(
            revision=3, status="suspended", **{**CHANGED, "emails": FirmEmails(post="ny@m.example")}
        ),
        code_issued(),
        MobileEnrolled(
            person_id="nora", email="nora@muffe.example", old_mobile=None, language="nb"
        ),
        happened(CaseAssigned, revision=2),
        happened(
            InformationRequested,
            revision=3,
            letter=1,
            severity="minor",
            due_at=local(2026, 9, 17, 22),
            items=ITEMS,
            caseworker=None,
        ),
        happened(CaseWithdrawn, revision=4, caseworker=None),
    )


@dataclass(frozen=True)
class Outcome:
    """The stored state and the queued messages after handling events."""

    knowledge: list[list[str]]
    messages: list[str]


def outcome_of(arrived: Sequence[tuple[Event, Envelope]]) -> Outcome:
    """Handle the events as the inbox does, return the outcome and roll back.

    An event that cannot be handled yet is retried after the others.
    """
    with begin(SYSTEM) as work:
        waiting = list(arrived)
        while waiting:
            left = [pair for pair in waiting if not handled(work.session, *pair)]
            assert len(left) < len(waiting)
            waiting = left
        seen = Outcome(knowledge(work.session), messages(work.session))
        work.session.rollback()
    return seen


def handled(session: Session, event: Event, envelope: Envelope) -> bool:
    """Try to handle an event; roll back and return False if its recipient is still unknown."""
    work = Work(
        session=session,
        actor=Actor.system("notify", envelope.utility),
        now=envelope.at,
        trace=envelope.trace,
        cause=envelope,
    )
    try:
        with session.begin_nested():
            REACTIONS[event.type_name()](event, work)
    except RecipientUnknown:
        return False
    return True


def knowledge(session: Session) -> list[list[str]]:
    """Return the sorted rows of each read model table."""
    rows = (session.execute(select(table.__table__)).all() for table in KNOWLEDGE)
    return [sorted(map(repr, each)) for each in rows]


def messages(session: Session) -> list[str]:
    """Return the sorted message key and channel of each delivery."""
    sent = session.execute(select(Delivery.message, Delivery.channel))
    return sorted(f"{message} {channel}" for message, channel in sent)


@settings(
    max_examples=25,
    phases=[Phase.explicit, Phase.generate],
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(st.data())
def test_each_message_is_sent_once_and_the_newest_state_is_stored(
    driver: Driver, data: st.DataObject
) -> None:
    envelope = [(event, driver.envelope(event)) for event in events()]
    expected = outcome_of(envelope)
    times = data.draw(st.lists(st.integers(1, 5), min_size=len(envelope), max_size=len(envelope)))
    repeated = [pair for pair, count in zip(envelope, times, strict=True) for _ in range(count)]
    seen = outcome_of(data.draw(st.permutations(repeated)))
    assert seen.knowledge == expected.knowledge
    assert {*seen.messages, SMS} == {*expected.messages, SMS}
    for once in ("login_code sms", "case_withdrawn email", "mobile_enrolled email"):
        assert seen.messages.count(once) == 1
    assert 1 <= seen.messages.count("information_requested email") <= 2

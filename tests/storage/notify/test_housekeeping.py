"""Notify administration: the delivery log, parked events and revoked sessions."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import select, text

from services.chassis import clock
from services.chassis.db import inbox
from services.chassis.db.tables import EndedSession
from services.chassis.db.transaction import begin
from services.identity.contract.events.secrets import MobileEnrolled
from services.identity.contract.events.sessions import SessionEnded
from services.notify.contract.operations.deliveries import (
    CheckChannels,
    ListDeliveries,
    RecordDeliveryStatus,
)
from services.notify.contract.operations.housekeeping import Canary, ListParked, ReplayParked
from services.notify.delivery.rules.outcome import Accepted, Refused
from tests.storage.notify.driver import (
    CODE,
    NORAS_EMAIL,
    NORAS_MOBILE,
    OTHER_UTILITY,
    SYSTEM,
    Driver,
    code_issued,
    staff,
)

ADMINISTRATOR = staff("administrator")


def test_the_canary_answers(driver: Driver) -> None:
    assert driver.request(Canary()).service == "notify"


def test_delivery_log_shows_neither_content_nor_address(driver: Driver) -> None:
    driver.consume(code_issued())
    driver.deliver()
    listed = driver.request(ListDeliveries(), ADMINISTRATOR)
    (row,) = listed.items
    assert (row.message, row.state, row.recipient_hint) == ("login_code", "sent", "*** ** 001")
    assert CODE not in listed.model_dump_json()
    assert NORAS_MOBILE not in listed.model_dump_json()


def test_email_address_is_masked(driver: Driver) -> None:
    driver.consume(
        MobileEnrolled(person_id="nora", email=NORAS_EMAIL, old_mobile=None, language="nb")
    )
    (row,) = driver.request(ListDeliveries(), ADMINISTRATOR).items
    assert row.recipient_hint == "n***@muffe.example"


def test_an_administrator_sees_whether_texts_and_mail_get_through(driver: Driver) -> None:
    driver.telephone.planned = [Accepted("SM1")]
    driver.post.planned = [Refused("smtp 535")]
    driver.consume(code_issued())
    driver.consume(
        MobileEnrolled(person_id="nora", email=NORAS_EMAIL, old_mobile=None, language="nb")
    )
    driver.deliver()
    sms, email = driver.request(CheckChannels(), ADMINISTRATOR).items
    assert (sms.arrived_at, sms.problem) == (None, None), "taken, and not delivered yet"
    assert (email.arrived_at, email.problem) == (None, "smtp 535")
    driver.request(RecordDeliveryStatus(provider_id="SM1", status="delivered"))
    sms, _ = driver.request(CheckChannels(), ADMINISTRATOR).items
    assert sms.arrived_at is not None


def test_deliveries_are_paged_and_stay_within_the_utility(driver: Driver) -> None:
    for _ in range(5):
        driver.consume(code_issued())
    first = driver.request(ListDeliveries(limit=3), ADMINISTRATOR)
    second = driver.request(ListDeliveries(limit=3, cursor=first.next or ""), ADMINISTRATOR)
    ids = [row.delivery_id for row in (*first.items, *second.items)]
    assert ids == sorted(ids, reverse=True)
    assert len(set(ids)) == 5
    assert second.next is None
    other = staff("administrator", utility=OTHER_UTILITY)
    assert driver.request(ListDeliveries(), other).items == []


def test_ids_sort_as_bytes_although_norwegian_sorts_aa_as_the_last_letter(
    driver: Driver,
) -> None:
    """This test fails if the column uses the database's default nb-NO collation."""
    for made in ("0faa", "0ffd"):
        driver.consume(code_issued())
        with begin(SYSTEM) as work:
            work.session.execute(
                text("UPDATE delivery SET id = :made WHERE length(id) > 4"), {"made": made}
            )
    listed = driver.request(ListDeliveries(), ADMINISTRATOR).items
    assert [row.delivery_id for row in listed] == ["0ffd", "0faa"]


def test_only_administrators_use_the_admin_operations(driver: Driver) -> None:
    curious = staff("caseworker", "duty_officer")
    for request in (ListDeliveries(), CheckChannels(), ListParked(), ReplayParked(event_id="x")):
        assert driver.refused(request, curious) == "RoleMissing"


def test_a_parked_event_is_replayed_once(driver: Driver) -> None:
    envelope = driver.envelope(code_issued())
    with begin(SYSTEM) as work:
        inbox.store(work.session, envelope, work.now)
        row = inbox.lock_unhandled(work.session, envelope.id)
        assert row is not None
        row.parked_at, row.attempts, row.problem = work.now, 6, "RecipientUnknown"
    (parked,) = driver.request(ListParked(), ADMINISTRATOR).items
    assert parked.event_id == envelope.id
    driver.request(ReplayParked(event_id=envelope.id), ADMINISTRATOR)
    again = ReplayParked(event_id=envelope.id)
    assert driver.refused(again, ADMINISTRATOR) == "NoSuchParkedEvent"


def test_an_ended_session_is_remembered(driver: Driver) -> None:
    driver.consume(
        SessionEnded(person_id="nora", session_id="s1", portal="contractor", why="logged_out")
    )
    with begin(SYSTEM) as work:
        (ended,) = work.session.scalars(select(EndedSession)).all()
    assert ended.session_id == "s1"
    assert ended.at > clock.now() - timedelta(minutes=1)

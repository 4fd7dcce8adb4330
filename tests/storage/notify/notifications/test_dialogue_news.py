"""Notifications of new case messages, which never include the message text."""

from __future__ import annotations

from services.cases.contract.events.dialogue import MessagesWaiting
from tests.storage.notify.case_events import NUMBER, happened
from tests.storage.notify.driver import Driver
from tests.storage.notify.notifications.test_case_news import mailed


def test_firms_contact_is_notified_by_sms_and_mail(known: Driver) -> None:
    known.consume(happened(MessagesWaiting, to="firm", count=3))
    reported = mailed(known)
    assert list(reported) == ["nora@muffe.example"]
    assert NUMBER in reported["nora@muffe.example"]
    (text,) = known.telephone.texts
    assert "/saker/" in str(text)


def test_caseworker_is_notified_by_mail(known: Driver) -> None:
    known.consume(happened(MessagesWaiting, to="utility", count=1))
    assert list(mailed(known)) == ["sara@vann.example"]
    assert known.telephone.texts == []


def test_message_on_an_unassigned_case_sends_no_mail(known: Driver) -> None:
    known.consume(happened(MessagesWaiting, to="utility", count=1, caseworker=None))
    assert mailed(known) == {}

"""Residents subscribe to an address, are alerted, and unsubscribe."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError

from services.chassis.db.transaction import begin
from services.notify.contract.operations.subscriptions import EndSubscriptions
from services.notify.contract.types.public_notices import PublicNoticeView
from services.notify.public_notices import alerts, areas
from services.notify.public_notices.sweeps import purge_unconfirmed_subscriptions
from services.notify.settings import TextHours
from tests.storage.notify.desk import OTHER_UTILITY, SYSTEM, Desk
from tests.storage.notify.public_notices.residents import (
    LAT,
    LON,
    OLA,
    ask,
    asking,
    at,
    queue_alerts,
    set_time,
    subscribe,
    texts,
)
from tests.storage.notify.public_notices.test_public_notices import closure, tell

KARI = "kari@hage.example"


@pytest.fixture(autouse=True)
def monday_noon(desk: Desk) -> None:
    set_time(desk, at(3, 12))


def announce(desk: Desk, **own: Any) -> PublicNoticeView:
    """Publish a shut-off on Thursday, within 100 m."""
    facts = {"shapes": areas.around(LAT, LON, 100), "starts_at": at(6, 8), "ends_at": at(6, 12)}
    return tell(desk, closure(**{**facts, **own}))


def test_only_confirmed_subscribers_in_the_area_are_alerted_once(desk: Desk) -> None:
    subscribe(desk)
    subscribe(desk, address="Storgata 5", lat=LAT)
    subscribe(desk, email=KARI.title(), language="en")
    subscribe(desk, mobile="99900051", lon=LON + 0.0016)  # in the bounding box, not the circle
    subscribe(desk, mobile="99900052", utility=OTHER_UTILITY)
    ask(desk, mobile="99900053")
    notice = announce(desk)
    queue_alerts()
    desk.deliver()
    assert [to for to, _ in desk.telephone.texts] == [OLA]
    ((to, mail),) = desk.post.mails
    assert (to, mail.subject) == (KARI, notice.title["en"])
    assert "/adressevarsel/stopp/" in mail.stop


def test_new_subscriber_gets_the_notice_in_effect_once(desk: Desk) -> None:
    announce(desk)
    subscribe(desk)
    assert len(texts(desk)) == 1
    subscribe(desk)
    assert texts(desk) == []


def test_request_reveals_nothing_and_relays_no_text(desk: Desk) -> None:
    subscribe(desk)
    for mobile in (OLA, "99900051"):
        desk.ask(asking(mobile=mobile, address="Kjøp på svindel.example"))
    subscribed, unknown = texts(desk)
    assert subscribed[6:] == unknown[6:]
    assert "svindel" not in unknown


@pytest.mark.parametrize(
    "own", [{"mobile": "+46701740605"}, {"mobile": None}, {"mobile": OLA, "email": KARI}]
)
def test_recipient_is_one_norwegian_mobile_or_one_email(own: dict[str, Any]) -> None:
    with pytest.raises(ValidationError):
        asking(**own)


def test_code_allows_five_tries_in_ten_minutes(desk: Desk) -> None:
    guessed, late = ask(desk), ask(desk)
    for _ in range(5):
        assert desk.refused(guessed.model_copy(update={"code": "æ"})) == "SubscriptionCodeWrong"
    assert desk.refused(guessed) == "SubscriptionNotFound"
    desk.later(minutes=10)
    assert desk.refused(late) == "SubscriptionNotFound"


def test_recipient_follows_at_most_ten_addresses(desk: Desk) -> None:
    for number in (*range(10), 0):
        subscribe(desk, lat=LAT + number / 100)
    assert desk.refused(ask(desk, lat=LAT + 1)) == "TooManySubscriptions"


def test_unsubscribing_deletes_every_address_and_queued_message(desk: Desk) -> None:
    subscribe(desk)
    subscribe(desk, address="Hytta 9", lat=LAT)
    subscribe(desk, email=KARI)
    announce(desk)
    token = texts(desk)[0].rpartition("/adressevarsel/stopp/")[2]
    for wrong in (token[:-1], token[:16] + "0" * 12, "æ"):
        assert desk.refused(EndSubscriptions(secret=wrong)) == "SubscriptionNotFound"
    announce(desk)
    queue_alerts()
    desk.ask(EndSubscriptions(secret=token))
    desk.ask(EndSubscriptions(secret=token))
    assert texts(desk) == []
    assert [to for to, _ in desk.post.mails] == [KARI] * 2
    stored = desk.everything_kept()
    assert OLA not in stored
    assert "Hytta" not in stored
    assert desk.trail("subscription_ended") == [("subscription_ended", {})]


def test_unconfirmed_subscription_is_purged_with_its_message(desk: Desk) -> None:
    subscribe(desk)
    ask(desk, email=KARI)
    for hours, purged in ((23, 0), (2, 1)):
        desk.later(hours=hours)
        with begin(SYSTEM) as work:
            assert purge_unconfirmed_subscriptions(work) == purged
    assert KARI not in desk.everything_kept()


def test_alerts_wait_for_the_morning_unless_urgent_or_too_late(desk: Desk) -> None:
    hours = TextHours(texts_from_hour=7, texts_until_hour=21)
    desk.monkeypatch.setattr(alerts, "text_hours", lambda: hours)
    subscribe(desk)
    set_time(desk, at(3, 23))
    first = announce(desk, area="Torsdag")
    announce(desk, area="Rettet torsdag", follows=first.notice_id, correction=True)
    assert texts(desk) == []
    announce(desk, area="Tidlig", starts_at=at(4, 8))
    announce(desk, area="Brudd", kind="acute_closure", starts_at=None)
    acute, early = texts(desk)
    assert "Brudd" in acute
    assert "Tidlig" in early
    set_time(desk, at(4, 7))
    (text,) = texts(desk)
    assert "Rettet: Vannet blir stengt: Rettet torsdag" in text


def test_large_area_is_queued_gradually_and_stops_when_superseded(desk: Desk) -> None:
    desk.monkeypatch.setattr(alerts, "AT_ONCE", 2)
    desk.monkeypatch.setattr(alerts, "MAX_QUEUED", 1)
    for number in range(5):
        subscribe(desk, mobile=f"9990006{number}")
    first = announce(desk)
    queue_alerts()
    waiting = [each.urgency for each in desk.deliveries() if each.state == "waiting"]
    assert waiting == ["ordinary"] * 2
    announce(desk, follows=first.notice_id, kind="changed_time", starts_at=at(6, 9))
    batches = [texts(desk) for _ in range(4)]
    assert [len(each) for each in batches] == [2, 2, 1, 0]
    assert all("Ny tid" in text for batch in batches for text in batch)

"""Residents subscribe to an address, are alerted, and unsubscribe."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError

from services.chassis.db.transaction import begin
from services.notify.contract.operations.subscriptions import (
    EndSubscriptions,
    EndSubscriptionsByText,
)
from services.notify.contract.types.public_notices import PublicNoticeView
from services.notify.outages import areas
from services.notify.public_notices import alerts
from services.notify.public_notices.sweeps import purge_unconfirmed_subscriptions
from services.notify.settings import TextHours
from tests.storage.notify.delivery.test_account_faults import queue
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, Driver
from tests.storage.notify.locks import during
from tests.storage.notify.public_notices.residents import (
    LAT,
    LON,
    OLA,
    asking,
    at,
    queue_alerts,
    request_subscription,
    set_time,
    subscribe,
    texts,
)
from tests.storage.notify.public_notices.test_public_notices import (
    NEIGHBOUR,
    closure,
    write_and_publish,
)

KARI = "kari@hage.example"


@pytest.fixture(autouse=True)
def monday_noon(driver: Driver) -> None:
    set_time(driver, at(3, 12))


def announce(driver: Driver, **own: Any) -> PublicNoticeView:
    """Publish a shut-off on Thursday, within 100 m."""
    facts = {"shapes": areas.around(LAT, LON, 100), "starts_at": at(6, 8), "ends_at": at(6, 12)}
    return write_and_publish(driver, closure(**{**facts, **own}))


def test_only_confirmed_subscribers_in_the_area_are_alerted_once(driver: Driver) -> None:
    subscribe(driver)
    subscribe(driver, address="Storgata 5", lat=LAT)
    subscribe(driver, email=KARI.title(), language="en")
    subscribe(driver, mobile="99900051", lon=LON + 0.0016)  # in the bounding box, not the circle
    subscribe(driver, mobile="99900052", utility=OTHER_UTILITY)
    request_subscription(driver, mobile="99900053")
    notice = announce(driver)
    queue_alerts()
    driver.deliver()
    assert [to for to, _ in driver.telephone.texts] == [OLA]
    ((to, mail),) = driver.post.mails
    assert (to, mail.subject) == (KARI, notice.title["en"])
    assert "/adressevarsel/stopp/" in mail.stop


def test_new_subscriber_gets_the_notice_in_effect_once(driver: Driver) -> None:
    announce(driver)
    subscribe(driver)
    assert len(texts(driver)) == 1
    subscribe(driver)
    assert texts(driver) == []


def test_request_reveals_nothing_and_relays_no_text(driver: Driver) -> None:
    subscribe(driver)
    for mobile in (OLA, "99900051"):
        driver.request(asking(mobile=mobile, address="Kjøp på svindel.example"))
    subscribed, unknown = texts(driver)
    assert subscribed[6:] == unknown[6:]
    assert "svindel" not in unknown


@pytest.mark.parametrize(
    "own", [{"mobile": "+46701740605"}, {"mobile": None}, {"mobile": OLA, "email": KARI}]
)
def test_recipient_is_one_norwegian_mobile_or_one_email(own: dict[str, Any]) -> None:
    with pytest.raises(ValidationError):
        asking(**own)


def test_code_allows_five_tries_in_ten_minutes(driver: Driver) -> None:
    guessed, late = request_subscription(driver), request_subscription(driver)
    for _ in range(5):
        assert driver.refused(guessed.model_copy(update={"code": "æ"})) == "SubscriptionCodeWrong"
    assert driver.refused(guessed) == "SubscriptionNotFound"
    driver.later(minutes=10)
    assert driver.refused(late) == "SubscriptionNotFound"


def test_recipient_follows_at_most_ten_addresses(driver: Driver) -> None:
    for number in (*range(10), 0):
        subscribe(driver, lat=LAT + number / 100)
    assert driver.refused(request_subscription(driver, lat=LAT + 1)) == "TooManySubscriptions"


def test_unsubscribing_deletes_every_address_and_queued_message(driver: Driver) -> None:
    subscribe(driver)
    subscribe(driver, address="Hytta 9", lat=LAT)
    subscribe(driver, email=KARI)
    announce(driver)
    token = texts(driver)[0].rpartition("/adressevarsel/stopp/")[2]
    for wrong in (token[:-1], token[:16] + "0" * 12, "æ"):
        assert driver.refused(EndSubscriptions(secret=wrong)) == "SubscriptionNotFound"
    announce(driver)
    queue_alerts()
    driver.request(EndSubscriptions(secret=token))
    driver.request(EndSubscriptions(secret=token))
    assert texts(driver) == []
    assert [to for to, _ in driver.post.mails] == [KARI] * 2
    stored = driver.everything_stored()
    assert OLA not in stored
    assert "Hytta" not in stored
    assert driver.audit_log("subscription_ended") == [("subscription_ended", {})]


def test_unconfirmed_subscription_is_purged_with_its_message(driver: Driver) -> None:
    subscribe(driver)
    request_subscription(driver, email=KARI)
    for hours, purged in ((23, 0), (2, 1)):
        driver.later(hours=hours)
        with begin(SYSTEM) as work:
            assert purge_unconfirmed_subscriptions(work) == purged
    assert KARI not in driver.everything_stored()


def test_alerts_wait_for_the_morning_unless_urgent_or_too_late(driver: Driver) -> None:
    hours = TextHours(texts_from_hour=7, texts_until_hour=21)
    driver.monkeypatch.setattr(alerts, "text_hours", lambda: hours)
    subscribe(driver)
    set_time(driver, at(3, 23))
    first = announce(driver, area="Torsdag")
    announce(driver, area="Rettet torsdag", follows=first.notice_id, correction=True)
    assert texts(driver) == []
    announce(driver, area="Tidlig", starts_at=at(4, 8))
    announce(driver, area="Brudd", kind="acute_closure", starts_at=None)
    acute, early = texts(driver)
    assert "Brudd" in acute
    assert "Tidlig" in early
    set_time(driver, at(4, 7))
    (text,) = texts(driver)
    assert "Rettet: Vannet blir stengt: Rettet torsdag" in text


def test_large_area_is_queued_gradually_and_stops_when_superseded(driver: Driver) -> None:
    driver.monkeypatch.setattr(alerts, "AT_ONCE", 2)
    driver.monkeypatch.setattr(alerts, "MAX_QUEUED", 1)
    for number in range(5):
        subscribe(driver, mobile=f"9990006{number}")
    first = announce(driver)
    queue_alerts()
    waiting = [each.urgency for each in driver.deliveries() if each.state == "waiting"]
    assert waiting == ["ordinary"] * 2
    announce(driver, follows=first.notice_id, kind="changed_time", starts_at=at(6, 9))
    batches = [texts(driver) for _ in range(4)]
    assert [len(each) for each in batches] == [2, 2, 1, 0]
    assert all("Ny tid" in text for batch in batches for text in batch)


def test_new_subscriber_gets_no_ended_notice_and_none_from_another_utility(driver: Driver) -> None:
    announce(driver, kind="closure_cancelled", follows=announce(driver).notice_id)
    write_and_publish(driver, closure(shapes=areas.around(LAT, LON, 100)), NEIGHBOUR)
    queue_alerts()
    subscribe(driver)
    assert texts(driver) == []


def test_follow_ups_without_an_area_reach_the_first_notices_subscribers(driver: Driver) -> None:
    subscribe(driver)
    notice = announce(driver)
    for kind in ("changed_time", "water_back"):
        notice = announce(driver, kind=kind, follows=notice.notice_id, shapes=[])
        assert len(texts(driver)) == 1
    assert {each.state for each in driver.deliveries()} == {"sent"}


def test_only_unsent_alerts_hold_back_the_next_and_for_five_minutes(driver: Driver) -> None:
    driver.monkeypatch.setattr(alerts, "MAX_QUEUED", 0)
    subscribe(driver)
    queue([KARI])
    announce(driver)
    announce(driver)
    for minutes, queued in ((0, 1), (4, 1), (2, 2)):
        driver.later(minutes=minutes)
        queue_alerts()
        assert [each.message for each in driver.deliveries()].count("public_notice_alert") == queued


def test_no_alert_is_queued_for_a_recipient_who_is_unsubscribing(driver: Driver) -> None:
    subscribe(driver)
    announce(driver)
    token = texts(driver)[0].rpartition("/")[2]
    announce(driver)
    during(EndSubscriptions(secret=token), queue_alerts)
    assert texts(driver) == []


def test_concurrent_confirmations_stay_within_ten_addresses(driver: Driver) -> None:
    *nine, tenth, eleventh = (request_subscription(driver, lat=LAT + n / 100) for n in range(11))
    for confirmation in nine:
        driver.request(confirmation)
    assert during(tenth, lambda: driver.refused(eleventh)) == "TooManySubscriptions"


def test_alert_that_awaits_its_callback_does_not_hold_back_the_next(driver: Driver) -> None:
    driver.monkeypatch.setattr(alerts, "MAX_QUEUED", 0)
    subscribe(driver)
    for _ in range(2):
        announce(driver)
        assert len(texts(driver)) == 1


def test_an_address_that_a_correction_leaves_out_learns_that_and_nothing_more(driver):
    subscribe(driver)
    notice, elsewhere = announce(driver), areas.around(LAT + 0.1, LON, 100)
    texts(driver)
    notice = announce(driver, follows=notice.notice_id, shapes=elsewhere, correction=True)
    [text] = texts(driver)
    assert "Stengingen gjelder ikke Storgata 3" in text
    announce(driver, follows=notice.notice_id, shapes=elsewhere, kind="closure_cancelled")
    assert texts(driver) == []


def test_stopp_by_sms_ends_a_numbers_subscriptions_at_every_utility(driver):
    subscribe(driver)
    subscribe(driver, utility=OTHER_UTILITY)
    subscribe(driver, mobile="99900051")
    assert "meldt av" in driver.request(EndSubscriptionsByText(phone=OLA)).said
    assert driver.request(EndSubscriptionsByText(phone=OLA)).said == ""
    announce(driver)
    assert len(texts(driver)) == 1

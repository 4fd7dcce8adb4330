"""Residents subscribe to an address, are alerted, and unsubscribe."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError
from sqlalchemy import text

from services.chassis.db.transaction import begin
from services.notify.contract.operations.subscriptions import (
    EndSubscriptions,
    EndSubscriptionsByText,
)
from services.notify.contract.types.public_notices import PublicNoticeView
from services.notify.outages import areas
from services.notify.public_notices import alerts, pacing
from services.notify.public_notices.sweeps import purge_unconfirmed_subscriptions
from services.notify.settings import MailSettings, TextHours, text_pace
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
    (sms,) = texts(driver)
    assert "Vannet blir stengt: Rettet torsdag" in sms
    assert "Rettet:" not in sms


def test_large_area_is_queued_gradually_and_stops_when_superseded(driver: Driver) -> None:
    driver.monkeypatch.setitem(pacing.AT_ONCE, "sms", 2)
    driver.monkeypatch.setattr(pacing, "MAX_QUEUED", 1)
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


def waiting(driver, channel):
    found = (x for x in driver.deliveries() if x.message == "public_notice_alert")
    return sum(x.channel == channel and x.state == "waiting" for x in found)


@pytest.fixture
def town(driver):
    """Six subscribers by SMS and six by mail, in batches of two."""
    driver.monkeypatch.setattr(pacing, "AT_ONCE", {"sms": 2, "email": 2})
    driver.monkeypatch.setattr(pacing, "MAX_QUEUED", 0)
    for number in range(6):
        subscribe(driver, mobile=f"9990006{number}")
        subscribe(driver, email=f"{number}@hus.example")
    return driver


def test_mail_leaves_whatever_the_sms_queue_holds(town):
    town.monkeypatch.setenv("TEXTS_A_MINUTE", "1")
    text_pace.cache_clear()
    queue([f"+479990{number:04}" for number in range(100, 110)], channel="sms")
    announce(town)
    for _ in range(3):
        texts(town)
    assert (len(town.post.mails), waiting(town, "sms")) == (6, 2)


@pytest.mark.parametrize("kind", ["planned_closure", "acute_closure"])
def test_a_small_notice_passes_a_large_one(town, kind):
    subscribe(town, mobile="99900070", lat=LAT + 0.1)
    announce(town, kind="acute_closure", area="Byen", starts_at=None)
    texts(town)
    announce(town, kind=kind, area="Gata", shapes=areas.around(LAT + 0.1, LON, 100))
    assert [["Gata" in x for x in texts(town)] for _ in range(3)] == [[True], *[[False] * 2] * 2]


def test_a_large_plan_yields_to_an_urgent_notice_after_its_first_turns(town):
    town.monkeypatch.setattr(pacing, "EQUAL_TURNS", 1)
    announce(town, area="Plan")
    announce(town, kind="acute_closure", area="Brudd", starts_at=None)
    turns = ["Plan" in texts(town)[0] for _ in range(6)]
    assert turns == [False, True, False, False, True, True]


@pytest.mark.parametrize(
    ("settings", "in_a_minute"),
    [
        ({"smtp_host": "smtp.office365.com"}, 30),
        ({"smtp_host": "smtp.office365.com", "alert_mails_a_minute": 0}, 40),
        ({"smtp_host": "relay.example"}, 40),
        ({"smtp_host": "relay.example", "alert_mails_a_minute": 10}, 10),
    ],
)
def test_mail_is_paced_at_what_its_provider_documents(driver, settings, in_a_minute):
    subscribe(driver, email=KARI)
    with begin(SYSTEM) as work:
        work.session.execute(
            text(
                """INSERT INTO address_subscription
                SELECT (json_populate_record(s, json_build_object(
                    'subscription_id', n, 'recipient_key', n, 'email', n || '@hus.example'))).*
                FROM address_subscription AS s, generate_series(1, 19) AS n"""
            )
        )
    mail = MailSettings(**settings)
    driver.monkeypatch.setattr("services.notify.settings.mail_settings", lambda: mail)
    announce(driver)
    announce(driver)
    for _ in range(11):
        texts(driver)
        driver.later(seconds=5)
    assert in_a_minute - 5 <= len(driver.post.mails) <= in_a_minute


@pytest.mark.parametrize(
    ("sms", "mails", "letters", "minutes"),
    [(9000, 0, 400, 50), (9000, 0, 900, 100), (1, 6000, 9, 5), (0, 0, 9, 0)],
)
def test_sending_time_is_that_of_the_slower_channel(driver, sms, mails, letters, minutes):
    driver.monkeypatch.delenv("TEXTS_A_MINUTE")
    text_pace.cache_clear()
    assert pacing.minutes_to_send({"sms": sms, "email": mails}, "a" * letters) == minutes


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
    driver.monkeypatch.setattr(pacing, "MAX_QUEUED", 0)
    subscribe(driver)
    for _ in range(2):
        announce(driver)
        assert len(texts(driver)) == 1


def test_an_address_that_a_correction_leaves_out_learns_that_and_nothing_more(driver):
    subscribe(driver)
    notice, elsewhere = announce(driver), areas.around(LAT + 0.1, LON, 100)
    texts(driver)
    notice = announce(driver, follows=notice.notice_id, shapes=elsewhere, correction=True)
    [sms] = texts(driver)
    assert "Stengingen gjelder ikke Storgata 3" in sms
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

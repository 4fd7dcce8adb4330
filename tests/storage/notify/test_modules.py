"""Nothing is sent for a module that is off, or over a channel that has no provider."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.cases.contract.events.orders import OrderPlaced
from services.chassis import clock
from services.chassis.settings import settings
from services.identity.contract.events.utilities import UtilityConfigured
from services.notify.contract.operations.incidents import ListIncidents
from services.notify.contract.operations.news_readers import ConfirmNews
from tests.storage.notify.case_events import happened
from tests.storage.notify.driver import UTILITY, Driver, code_issued, staff
from tests.storage.notify.news.test_news_by_mail import ASK, mailed, publish, secret_of
from tests.storage.notify.notifications.test_work_news import order
from tests.storage.notify.public_notices import residents


def switch_off(driver: Driver, *modules: str) -> None:
    names = {"name": "Vadsø", "short_name": "Vadsø", "duty_phone": "+4755567815"}
    driver.consume(
        UtilityConfigured(utility_id=UTILITY, training=False, modules_off=modules, **names)
    )


def test_a_scheduled_article_waits_while_news_is_off(driver: Driver) -> None:
    driver.request(ASK)
    driver.request(ConfirmNews(secret=secret_of(driver)))
    publish(driver, "senere", published_at=clock.now() + timedelta(hours=1))
    switch_off(driver, "news")
    driver.later(hours=2)
    assert mailed(driver) == []
    switch_off(driver)
    assert len(mailed(driver)) == 1


def test_an_urgent_order_makes_no_hidden_incident(driver: Driver) -> None:
    driver.know_nora()
    switch_off(driver, "duty_centre")
    fields = {"description": "Kjelleren fylles", "on_site": "Nora", "zone_email": "va@vann.example"}
    driver.consume(happened(OrderPlaced, order=order(urgent=True), **fields))
    assert driver.request(ListIncidents(), staff("duty_officer")).items == []
    assert [each.recipient for each in driver.deliveries()] == ["va@vann.example"]


def test_no_sms_is_queued_without_a_provider(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(vars(settings()), "telephony", "none")
    driver.consume(code_issued())
    assert driver.refused(residents.asking()) == "InvalidRequest"
    assert driver.deliveries() == []

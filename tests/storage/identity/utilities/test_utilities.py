"""Utility configuration and the events that publish it."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity import set_up
from services.identity.accounts.reactions import on_contact_point_changed
from services.identity.contract.operations.utilities import ConfigureUtility, ListUtilities
from services.identity.contract.types.utilities import TwoFactorPolicy, UtilityView
from services.notify.contract.events.contacts import ContactPointChanged
from tests.storage.identity.driver import SYSTEM, Driver

VESTVIK = UtilityView(
    utility="vestvik",
    name="Vestvik vatn og avløp",
    short_name="Vestvik VA",
    languages=["nn", "nb"],
    duty_phone="+4712345680",
    theme="furu",
    contractor_url="https://entreprenor.vestvik.example",
    operator_url="https://operator.vestvik.example",
    private_forms="https://www.vestvik.example/skjema",
    two_factor=TwoFactorPolicy(
        since=datetime(2024, 1, 8, tzinfo=UTC), why={"nn": "Eit passord held ikkje."}
    ),
)


def unversioned(view: UtilityView) -> UtilityView:
    """Return the view without its version, as in a configuration file."""
    assert view.version
    return view.model_copy(update={"version": ""})


def read(driver: Driver) -> list[UtilityView]:
    """Return the public list of utilities, without versions."""
    return [unversioned(view) for view in driver.request(ListUtilities()).items]


def test_configured_utility_is_publicly_readable(driver: Driver) -> None:
    driver.request(ConfigureUtility(view=VESTVIK), SYSTEM)
    kept = read(driver)
    assert VESTVIK in kept
    assert [view.utility for view in kept][-1] == "ovingsvann", "training comes last"
    published = driver.published("utility_configured")[-1]
    assert (published["contractor_url"], published["operator_url"]) == (
        VESTVIK.contractor_url,
        VESTVIK.operator_url,
    )


def test_only_actual_changes_are_published(driver: Driver) -> None:
    driver.request(ConfigureUtility(view=VESTVIK), SYSTEM)
    before = len(driver.published("utility_configured"))
    driver.request(ConfigureUtility(view=VESTVIK), SYSTEM)
    assert len(driver.published("utility_configured")) == before
    later = VESTVIK.model_copy(update={"private_forms": "https://www.vestvik.example/nye-skjema"})
    driver.request(ConfigureUtility(view=later), SYSTEM)
    assert len(driver.published("utility_configured")) == before + 1
    assert later in read(driver)


def consume_change(phone: str, **fields: Any) -> None:
    """Deliver notify's `ContactPointChanged` event for Vestvik to identity."""
    facts = {"purpose": "emergency", "name": "Vakta", "email": "", "hours": "", **fields}
    event = ContactPointChanged.model_validate({"utility_id": "vestvik", "phone": phone, **facts})
    with begin(Actor.system("identity", "vestvik")) as work:
        on_contact_point_changed(event, work)


def test_changed_duty_number_is_not_overwritten_by_the_file(driver: Driver) -> None:
    driver.request(ConfigureUtility(view=VESTVIK), SYSTEM)
    consume_change("+4755500098")
    consume_change("+4755500098")
    consume_change("+4755500011", purpose="portal_help")
    consume_change("+4755500012", removed=True)
    changed = VESTVIK.model_copy(update={"duty_phone": "+4755500098"})
    assert changed in read(driver)
    published = [each["duty_phone"] for each in driver.published("utility_configured")]
    assert published[-2:] == [VESTVIK.duty_phone, "+4755500098"], "told once, as it is now"
    assert unversioned(driver.request(ConfigureUtility(view=VESTVIK), SYSTEM)) == changed
    named = VESTVIK.model_copy(update={"short_name": "Vestvik", "duty_phone": "+4755500013"})
    kept = driver.request(ConfigureUtility(view=named), SYSTEM)
    assert (kept.short_name, kept.duty_phone) == ("Vestvik", "+4755500098")
    assert driver.published("utility_configured")[-1]["duty_phone"] == "+4755500098"


def test_set_up_reports_a_duty_number_that_has_no_effect(driver: Driver, capsys: Any) -> None:
    driver.request(ConfigureUtility(view=VESTVIK), SYSTEM)
    consume_change("+4755500098")
    for number, is_reported in (("55500098", False), ("55500013", True)):
        assert set_up.main(["--utility", "vestvik", "--duty-phone", number]) == 0
        assert ("still +4755500098. Change it at" in capsys.readouterr().out) == is_reported

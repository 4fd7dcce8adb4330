"""Utility configuration and the events that publish it."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.accounts.reactions import on_contact_point_changed
from services.identity.contract.operations.utilities import ConfigureUtility, ListUtilities
from services.identity.contract.types.utilities import TwoFactorPolicy, UtilityView
from services.notify.contract.events.contacts import ContactPointChanged
from tests.storage.identity.desk import SYSTEM, Desk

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


def read(desk: Desk) -> list[UtilityView]:
    """Return the public list of utilities, without versions."""
    return [unversioned(view) for view in desk.ask(ListUtilities()).items]


def test_configured_utility_is_publicly_readable(desk: Desk) -> None:
    desk.ask(ConfigureUtility(view=VESTVIK), SYSTEM)
    kept = read(desk)
    assert VESTVIK in kept
    assert [view.utility for view in kept][-1] == "ovingsvann", "training comes last"
    told = desk.told("utility_configured")[-1]
    assert (told["contractor_url"], told["operator_url"]) == (
        VESTVIK.contractor_url,
        VESTVIK.operator_url,
    )


def test_only_actual_changes_are_published(desk: Desk) -> None:
    desk.ask(ConfigureUtility(view=VESTVIK), SYSTEM)
    before = len(desk.told("utility_configured"))
    desk.ask(ConfigureUtility(view=VESTVIK), SYSTEM)
    assert len(desk.told("utility_configured")) == before
    later = VESTVIK.model_copy(update={"private_forms": "https://www.vestvik.example/nye-skjema"})
    desk.ask(ConfigureUtility(view=later), SYSTEM)
    assert len(desk.told("utility_configured")) == before + 1
    assert later in read(desk)


def heard(phone: str, **said: Any) -> None:
    """Deliver notify's `ContactPointChanged` event for Vestvik to identity."""
    facts = {"purpose": "emergency", "name": "Vakta", "email": "", "hours": "", **said}
    event = ContactPointChanged.model_validate({"utility_id": "vestvik", "phone": phone, **facts})
    with begin(Actor.system("identity", "vestvik")) as work:
        on_contact_point_changed(event, work)


def test_changed_duty_number_is_not_overwritten_by_the_file(desk: Desk) -> None:
    desk.ask(ConfigureUtility(view=VESTVIK), SYSTEM)
    heard("+4755500098")
    heard("+4755500098")
    heard("+4755500011", purpose="portal_help")
    heard("+4755500012", removed=True)
    changed = VESTVIK.model_copy(update={"duty_phone": "+4755500098"})
    assert changed in read(desk)
    told = [each["duty_phone"] for each in desk.told("utility_configured")]
    assert told[-2:] == [VESTVIK.duty_phone, "+4755500098"], "told once, as it is now"
    assert unversioned(desk.ask(ConfigureUtility(view=VESTVIK), SYSTEM)) == changed
    named = VESTVIK.model_copy(update={"short_name": "Vestvik", "duty_phone": "+4755500013"})
    kept = desk.ask(ConfigureUtility(view=named), SYSTEM)
    assert (kept.short_name, kept.duty_phone) == ("Vestvik", "+4755500098")
    assert desk.told("utility_configured")[-1]["duty_phone"] == "+4755500098"

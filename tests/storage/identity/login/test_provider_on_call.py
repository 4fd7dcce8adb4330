"""End to end: an SSO provider's response, through identity and notify, decides who is paged."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from sqlalchemy import update

from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.identity.contract.events.people import PersonChanged
from services.identity.login.model.sessions import LoginSession, ProviderAccount
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.roster import ListRosters, SetRotation
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery import lanes
from services.notify.lifeline.on_call import OnCallList
from services.notify.settings import addresses, seal_settings
from tests.storage.conftest import Databases
from tests.storage.identity.driver import BERGEN, SYSTEM, Driver
from tests.storage.identity.provider import SIRI, Provider, recheck, set_secret
from tests.storage.notify import driver as notify_driver
from tests.storage.notify.duty_roster import HOUR, RESERVE, in_hours, officer
from tests.storage.notify.incidents.test_incidents import report
from tests.support.attentive import SURE

pytestmark = pytest.mark.slow

MOBILE = "+4799900008"
HAPPENINGS: dict[str, tuple[Callable[[Provider], object], str]] = {
    "sign-on expired": (lambda provider: provider.change(SIRI, end_session=True), MOBILE),
    "groups overage": (lambda provider: provider.change(SIRI, overage=True), MOBILE),
    "claim missing": (lambda provider: provider.change(SIRI, groups=[]), MOBILE),
    "consent missing": (lambda provider: provider.change(SIRI, consented=False), MOBILE),
    "secret expired": (lambda provider: set_secret(provider.driver, "expired"), MOBILE),
    "provider down": (lambda provider: provider.sandbox.fault("oidc", "500"), MOBILE),
    "account disabled": (lambda provider: provider.change(SIRI, removed=True), RESERVE),
    "role removed": (lambda provider: provider.change(SIRI, groups=["va-ansatt"]), RESERVE),
}
"""Changes during Siri's on-call shift, each with the phone that must be called first."""


@pytest.mark.parametrize("is_logged_in", [True, False])
@pytest.mark.parametrize("happening", HAPPENINGS)
def test_a_duty_officer_is_called_unless_the_provider_removed_her(
    provider: Provider,
    driver: Driver,
    databases: Databases,
    tmp_path: Path,
    *,
    happening: str,
    is_logged_in: bool,
) -> None:
    happen, first = HAPPENINGS[happening]
    driver.firm()
    siri = driver.person("siri@fjordby.example", mobile=MOBILE, name="Siri Saksbehandler")
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    provider.linked(SIRI, MOBILE)
    if not is_logged_in:
        with begin(SYSTEM) as work:
            work.session.execute(update(LoginSession).values(ended_at=work.now))
            work.session.execute(update(ProviderAccount).values(checked_at=work.now - HOUR))
    before = len(driver.published("person_changed"))
    happen(provider)
    recheck(driver)
    events = [PersonChanged.model_validate(each) for each in driver.published("person_changed")]

    notify = _notify(databases, driver.monkeypatch)
    for event in events[:before]:
        notify.consume(event, utility=BERGEN)
    _put_on_call(notify, siri)
    for event in events[before:]:
        notify.consume(event, utility=BERGEN)
    notify.request(report(utility=BERGEN))
    notify.deliver()
    assert [phone for phone, _ in notify.telephone.rings] == [first]
    flaws = notify.request(ListRosters(weeks=1), officer(siri, BERGEN)).flaws
    assert any(each.fault == "unreachable" for each in flaws) == (first == RESERVE)

    lifeline = OnCallList(tmp_path, ["+4799900099"])
    for published in notify.emitted("on_call_changed"):
        lifeline.update(OnCallChanged.model_validate(published))
    assert lifeline.phones(BERGEN, in_hours(0))[0] == first


def _notify(databases: Databases, monkeypatch: pytest.MonkeyPatch) -> notify_driver.Driver:
    """Switch this process from identity to notify."""
    databases.enter("notify", monkeypatch)
    addresses.cache_clear()
    seal_settings.cache_clear()
    notify = notify_driver.Driver(
        monkeypatch, notify_driver.Telephone(), notify_driver.MailClient()
    )
    monkeypatch.setattr(lanes, "telephone", lambda: notify.telephone)
    monkeypatch.setattr(lanes, "mail_client", lambda: notify.post)
    return notify


def _put_on_call(notify: notify_driver.Driver, person_id: str) -> None:
    notify.request(SetOnCall(utility=BERGEN, on_call=OnCall(phones=[RESERVE])), SYSTEM)
    began = in_hours(-12).astimezone(OSLO)
    rotation = SetRotation(
        line="first",
        begins_on=began.date(),
        hand_over=began.time().replace(tzinfo=None),
        days=1,
        people=[person_id],
        confirmed=SURE,
    )
    notify.request(rotation, officer(person_id, BERGEN))

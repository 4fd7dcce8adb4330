"""End to end: an SSO provider's response, through identity and notify, decides who is paged."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from services.chassis.clock import OSLO
from services.identity.contract.events.people import PersonChanged
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.contract.operations.on_call import SetOnCall
from services.notify.contract.operations.roster import SetRotation
from services.notify.contract.types.on_call import OnCall
from services.notify.delivery import lanes
from services.notify.lifeline.on_call import OnCallList
from services.notify.settings import addresses, seal_settings
from tests.storage.conftest import Databases
from tests.storage.identity.desk import BERGEN, SYSTEM, Desk
from tests.storage.identity.provider import SIRI, Provider, recheck, set_secret
from tests.storage.notify import desk as notify_desk
from tests.storage.notify.duty_roster import RESERVE, in_hours, officer
from tests.storage.notify.incidents.test_incidents import report

MOBILE = "+4799900008"
HAPPENINGS: dict[str, tuple[Callable[[Provider], object], str]] = {
    "sign-on expired": (lambda provider: provider.change(SIRI, end_session=True), MOBILE),
    "groups overage": (lambda provider: provider.change(SIRI, overage=True), MOBILE),
    "claim missing": (lambda provider: provider.change(SIRI, groups=[]), MOBILE),
    "consent missing": (lambda provider: provider.change(SIRI, consented=False), MOBILE),
    "secret expired": (lambda provider: set_secret(provider.desk, "expired"), MOBILE),
    "provider down": (lambda provider: provider.sandbox.fault("oidc", "500"), MOBILE),
    "account disabled": (lambda provider: provider.change(SIRI, removed=True), RESERVE),
    "role removed": (lambda provider: provider.change(SIRI, groups=["va-ansatt"]), RESERVE),
}
"""Changes during Siri's on-call shift, each with the phone that must be called first."""


@pytest.mark.parametrize("happening", HAPPENINGS)
def test_a_duty_officer_is_called_unless_the_provider_removed_her(
    provider: Provider, desk: Desk, databases: Databases, tmp_path: Path, happening: str
) -> None:
    happen, first = HAPPENINGS[happening]
    desk.firm()
    siri = desk.person("siri@fjordby.example", mobile=MOBILE, name="Siri Saksbehandler")
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    provider.linked(SIRI, MOBILE)
    before = len(desk.told("person_changed"))
    happen(provider)
    recheck(desk)
    events = [PersonChanged.model_validate(each) for each in desk.told("person_changed")]

    notify = _notify(databases, desk.monkeypatch)
    for event in events[:before]:
        notify.hear(event, utility=BERGEN)
    _put_on_call(notify, siri)
    for event in events[before:]:
        notify.hear(event, utility=BERGEN)
    notify.ask(report(utility=BERGEN))
    notify.deliver()
    assert [phone for phone, _ in notify.telephone.rings] == [first]

    lifeline = OnCallList(tmp_path, ["+4799900099"])
    for published in notify.emitted("on_call_changed"):
        lifeline.update(OnCallChanged.model_validate(published))
    assert lifeline.phones(BERGEN, in_hours(0))[0] == first


def _notify(databases: Databases, monkeypatch: pytest.MonkeyPatch) -> notify_desk.Desk:
    """Switch this process from identity to notify."""
    databases.enter("notify", monkeypatch)
    addresses.cache_clear()
    seal_settings.cache_clear()
    notify = notify_desk.Desk(monkeypatch, notify_desk.Telephone(), notify_desk.MailClient())
    monkeypatch.setattr(lanes, "telephone", lambda: notify.telephone)
    monkeypatch.setattr(lanes, "mail_client", lambda: notify.post)
    return notify


def _put_on_call(notify: notify_desk.Desk, person_id: str) -> None:
    notify.ask(SetOnCall(utility=BERGEN, on_call=OnCall(phones=[RESERVE])), SYSTEM)
    began = in_hours(-12).astimezone(OSLO)
    rotation = SetRotation(
        line="first",
        begins_on=began.date(),
        hand_over=began.time().replace(tzinfo=None),
        days=1,
        people=[person_id],
    )
    notify.ask(rotation, officer(person_id, BERGEN))

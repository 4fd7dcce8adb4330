"""Access changes need recent re-authentication and are blocked for a day after a mobile change."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import Actor, Request
from services.identity.contract.operations.factors import (
    AddPasskey,
    ConfirmTotp,
    RemovePasskey,
    RemoveTotp,
)
from services.identity.contract.operations.firm_import import ImportFirms
from services.identity.contract.operations.invitations import InviteStaff, InviteUser
from services.identity.contract.operations.mobile import BeginMobileChange, ConfirmMobileChange
from services.identity.contract.operations.privacy import EraseMe
from services.identity.contract.operations.staff import (
    AskStaffPhoneRelease,
    ChangeStaffRoles,
    ConfirmStaffPhoneRelease,
)
from services.identity.contract.operations.user_import import ImportUsers
from services.identity.contract.operations.users import ChangeUserRoles, ReleasePhone
from tests.storage.identity.driver import Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

SIRI, NEW_MOBILE = "siri@vann.example", "+4799900044"
CHECKED = "Ringte tilbake på husets eget nummer"


@pytest.fixture
def siri(driver: Driver) -> Actor:
    """An administrator and registrar of the utility, who has just logged in."""
    driver.person(
        SIRI, orgnr=None, staff_roles=("administrator", "firm_registrar"), name="Siri Sjef"
    )
    return driver.actor(driver.log_in(SIRI, portal="operator"), "operator")


@pytest.fixture
def sensitive(driver: Driver) -> list[Request[Any]]:
    """Sensitive requests that concern one's own account, a firm's users and staff."""
    firm_id = driver.firm()
    per = driver.person(PER, mobile=PERS_MOBILE, firm_roles=("reader",), name="Per Pump")
    vera = driver.person("vera@vann.example", orgnr=None, staff_roles=("caseworker",))
    return [
        ConfirmTotp(code="123456"),
        RemoveTotp(),
        AddPasskey(name="Nøkkel", credential="{}"),
        RemovePasskey(passkey_id="x"),
        EraseMe(),
        InviteUser(email="ny@muffe.example", roles=["firm_admin"], firm_id=firm_id),
        ChangeUserRoles(person_id=per, firm_id=firm_id, roles=["firm_admin"]),
        ReleasePhone(person_id=per, firm_id=firm_id, checked=CHECKED),
        ImportFirms(content="eA=="),
        ImportUsers(content="eA=="),
        InviteStaff(email="ny@vann.example", roles=["administrator"]),
        ChangeStaffRoles(person_id=vera, roles=["administrator"]),
        AskStaffPhoneRelease(person_id=vera, checked=CHECKED),
        ConfirmStaffPhoneRelease(release_id="x"),
    ]


def test_all_require_step_up_after_ten_minutes(
    driver: Driver, siri: Actor, sensitive: list[Request[Any]]
) -> None:
    driver.later(601)
    for request in sensitive:
        assert driver.refused(request, siri).code == "StepUpNeeded", type(request).__name__


def test_all_are_blocked_after_a_mobile_change(
    driver: Driver, siri: Actor, sensitive: list[Request[Any]]
) -> None:
    driver.request(BeginMobileChange(mobile=NEW_MOBILE), siri)
    driver.request(ConfirmMobileChange(code=driver.code(NEW_MOBILE)), siri)
    for request in sensitive:
        assert driver.refused(request, siri).code == "OnHold", type(request).__name__

"""A passkey that verifies its user is a whole login."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import Actor
from services.identity.contract import errors
from services.identity.contract.operations.factors import (
    AddPasskey,
    BeginPasskey,
    ListPasskeys,
)
from services.identity.contract.operations.login import (
    AskLoginPasskey,
    AskPasswordlessChallenge,
    BeginLogin,
    CompleteFactor,
    GetLoginOptions,
    LogInWithPasskey,
    ResendCode,
)
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.operations.step_up import AskStepUpPasskey, StepUp
from services.identity.contract.operations.users import LockUser
from services.identity.contract.operations.utilities import ConfigureUtility
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.utilities import UtilityView
from services.identity.login.rules import waits
from services.identity.settings import identity_settings
from tests.storage.identity.desk import BERGEN, NORA, NORAS_MOBILE, PASSWORD, SYSTEM, Desk
from tests.storage.identity.provider import OPERATOR, SIRI, Provider
from tests.support.authenticator import PRESENT, VERIFIED, Authenticator


def register(desk: Desk, actor: Actor, key: Authenticator) -> Authenticator:
    options = desk.ask(BeginPasskey(), actor).public_key
    desk.ask(AddPasskey(name="Telefonen", credential=key.make(options)), actor)
    return key


def new_key(**changes: Any) -> Authenticator:
    return Authenticator(origin=identity_settings().public_url, rp_id="localhost", **changes)


@pytest.fixture
def phone(desk: Desk, nora: Actor) -> Authenticator:
    return register(desk, nora, new_key())


def login(
    desk: Desk, key: Authenticator, portal: Portal = "contractor", **lies: Any
) -> LogInWithPasskey:
    options = desk.ask(AskPasswordlessChallenge(portal=portal)).public_key
    return LogInWithPasskey(credential=key.sign(options, **lies), portal=portal, utility=BERGEN)


def use_as_second_factor(desk: Desk, key: Authenticator, password: str = PASSWORD) -> None:
    step = desk.begin_login(password=password)
    options = desk.ask(AskLoginPasskey(attempt=step.attempt)).public_key
    desk.ask(CompleteFactor(attempt=step.attempt, method="passkey", code=key.sign(options)))


def test_passkey_logs_in_without_password_or_sms(desk: Desk, phone: Authenticator) -> None:
    sent = len(desk.told("code_issued"))
    opened = desk.ask(login(desk, phone).model_copy(update={"remember": True}))
    assert (desk.actor(opened).name, opened.remembered) == ("Nora Nordvik", True)
    assert desk.recorded("session_opened.v1")[-1]["method"] == "passwordless"
    assert len(desk.told("code_issued")) == sent


def test_challenge_requires_verification_and_is_not_stored(desk: Desk) -> None:
    options = desk.ask(AskPasswordlessChallenge(portal="contractor")).public_key
    assert (options["userVerification"], options["allowCredentials"]) == ("required", [])
    assert desk.count("passkey_challenge") == 0


@pytest.mark.parametrize(
    ("lies", "refusal"),
    [
        ({"flags": PRESENT}, errors.PasskeyNeedsPassword),
        ({"flags": VERIFIED}, errors.PasskeyRefused),
        ({"origin": "https://portal.example.net"}, errors.PasskeyRefused),
        ({"user_handle": None}, errors.PasskeyRefused),
        ({"user_handle": "b3RoZXI"}, errors.PasskeyRefused),
        ({"signature": b"\x30\x06\x02\x01\x01\x02\x01\x01"}, errors.PasskeyRefused),
    ],
)
def test_insufficient_assertion_is_refused_and_logged(
    desk: Desk, phone: Authenticator, lies: dict[str, Any], refusal: type
) -> None:
    assert isinstance(desk.refused(login(desk, phone, **lies)), refusal)
    assert [entry["why"] for entry in desk.recorded("login_refused.v1")] == ["factor"]


@pytest.mark.parametrize("challenge", ["", "AAAA", "_w", "w6UuMS4y", "OTk5OTk5OTk5OS54Lnk"])
def test_challenge_that_the_portal_did_not_issue_is_refused(
    desk: Desk, phone: Authenticator, challenge: str
) -> None:
    assert isinstance(desk.refused(login(desk, phone, challenge=challenge)), errors.PasskeyRefused)


def test_challenge_works_once_for_five_minutes_at_one_portal(desk: Desk, nora: Actor) -> None:
    synced = register(desk, nora, new_key(step=0))
    used, late = login(desk, synced), login(desk, synced)
    desk.ask(used)
    assert isinstance(desk.refused(used), errors.PasskeyRefused)
    other = desk.ask(AskPasswordlessChallenge(portal="operator")).public_key["challenge"]
    assert isinstance(desk.refused(login(desk, synced, challenge=other)), errors.PasskeyRefused)
    desk.later(301)
    assert isinstance(desk.refused(late), errors.PasskeyRefused)


def test_passkey_is_unknown_at_the_other_portal(desk: Desk, phone: Authenticator) -> None:
    assert isinstance(desk.refused(login(desk, phone, "operator")), errors.PasskeyUnknown)
    assert desk.recorded("login_refused.unknown") == [{"portal": "operator", "why": "factor"}]


def test_failures_are_throttled(desk: Desk, phone: Authenticator) -> None:
    for _ in range(waits.MAX_IN_WINDOW):
        desk.refused(login(desk, phone, user_handle="b3RoZXI"))
    assert isinstance(desk.refused(login(desk, phone)), errors.TooManyTries)


def test_pin_set_after_registration_counts_only_after_a_password_login(
    desk: Desk, nora: Actor
) -> None:
    key = register(desk, nora, new_key(flags=PRESENT))
    use_as_second_factor(desk, key)
    key.flags = PRESENT | VERIFIED
    options = desk.ask(AskStepUpPasskey(), nora).public_key
    desk.ask(StepUp(method="passkey", code=key.sign(options)), nora)
    assert isinstance(desk.refused(login(desk, key)), errors.PasskeyNeedsPassword)
    assert desk.ask(ListPasskeys(), nora).items[0].needs_password
    use_as_second_factor(desk, key)
    assert desk.ask(login(desk, key)).secret


def test_new_password_must_be_given_once_with_the_passkey(
    desk: Desk, nora: Actor, phone: Authenticator
) -> None:
    desk.ask(ChangePassword(current=PASSWORD, password="kumlokk-og-rist-88"), nora)
    assert isinstance(desk.refused(login(desk, phone)), errors.PasskeyNeedsPassword)
    use_as_second_factor(desk, phone, "kumlokk-og-rist-88")
    assert desk.ask(login(desk, phone)).secret


def test_locked_user_is_refused(desk: Desk, nora: Actor, phone: Authenticator) -> None:
    desk.ask(LockUser(person_id=nora.user_id, firm_id=nora.firm_id), desk.registrar())
    assert isinstance(desk.refused(login(desk, phone)), errors.BlockedByFirm)
    assert desk.recorded("login_refused.v1")[-1]["why"] == "locked"


def test_staff_whose_role_comes_from_the_provider_must_use_it(
    desk: Desk, provider: Provider
) -> None:
    email = "siri@fjordby.example"
    desk.person(email, orgnr=None, staff_roles=("caseworker",))
    siri = desk.actor(desk.log_in(email, portal="operator"), "operator")
    key = register(desk, siri, Authenticator(origin=OPERATOR, rp_id="operator.example"))
    assert desk.ask(login(desk, key, "operator")).secret
    step = provider.log_in(SIRI).step
    assert step is not None
    assert step.code_withheld
    desk.ask(ResendCode(attempt=step.attempt))
    desk.ask(CompleteFactor(attempt=step.attempt, method="sms", code=desk.code(NORAS_MOBILE)))
    assert isinstance(desk.refused(login(desk, key, "operator")), errors.LoginNotAllowed)


def test_user_with_a_passkey_gets_an_sms_only_on_request(desk: Desk, nora: Actor) -> None:
    begin = BeginLogin(
        email=NORA, password=PASSWORD, portal="contractor", utility=BERGEN, prefer_passkey=True
    )
    assert not desk.ask(begin).code_withheld
    register(desk, nora, new_key())
    sent = len(desk.told("code_issued"))
    step = desk.ask(begin)
    assert (step.code_withheld, len(desk.told("code_issued"))) == (True, sent)
    desk.ask(ResendCode(attempt=step.attempt))
    assert desk.ask(CompleteFactor(attempt=step.attempt, method="sms", code=desk.code())).secret


def test_passkeys_are_not_offered_at_a_host_where_they_cannot_work(desk: Desk) -> None:
    names = {"name": "Vestvik", "short_name": "Vestvik", "duty_phone": "+4712345678"}
    view = UtilityView(utility="vestvik", contractor_url="https://vestvik.example", **names)
    desk.ask(ConfigureUtility(view=view), SYSTEM)
    assert desk.ask(GetLoginOptions(portal="contractor", utility=BERGEN)).passkey
    assert not desk.ask(GetLoginOptions(portal="contractor", utility="vestvik")).passkey

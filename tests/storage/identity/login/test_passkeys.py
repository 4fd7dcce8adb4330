"""Passkeys: bound to one portal, single-use challenges, and rejection of clones and forgeries."""

from __future__ import annotations

import json
from typing import Any

import pytest
from sqlalchemy import select, update

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest
from services.identity.contract.errors import (
    FactorNotFound,
    LastFactor,
    LoginExpired,
    PasskeyRefused,
    StepUpNeeded,
    TooManyPasskeys,
    TooManyTries,
)
from services.identity.contract.operations.factors import (
    AddPasskey,
    BeginPasskey,
    ListPasskeys,
    RemovePasskey,
    RenamePasskey,
)
from services.identity.contract.operations.login import AskLoginPasskey, CompleteFactor
from services.identity.contract.operations.step_up import AskStepUpPasskey, StepUp
from services.identity.login.model.factors import Passkey
from services.identity.login.rules.factors import MAX_PASSKEYS
from services.identity.login.store import passkeys
from services.identity.model.people import Person
from services.identity.settings import identity_settings
from tests.storage.identity.driver import SYSTEM, Driver
from tests.support.authenticator import Authenticator

pytestmark = pytest.mark.slow


@pytest.fixture
def phone(driver: Driver, nora: Actor) -> Authenticator:
    """Nora has a passkey on her phone."""
    return registered(driver, nora)


def registered(driver: Driver, actor: Actor, name: str = "Telefonen min") -> Authenticator:
    origin = identity_settings().public_url
    made = Authenticator(origin=origin, rp_id="localhost")
    options = driver.request(BeginPasskey(), actor).public_key
    driver.request(AddPasskey(name=name, credential=made.make(options)), actor)
    return made


def begin_challenge(driver: Driver) -> tuple[str, dict[str, Any]]:
    """Start a login and return the attempt and its passkey challenge."""
    attempt = driver.begin_login().attempt
    return attempt, driver.request(AskLoginPasskey(attempt=attempt)).public_key


def by_passkey(attempt: str, answer: str) -> CompleteFactor:
    return CompleteFactor(attempt=attempt, method="passkey", code=answer)


def test_a_passkey_logs_in(driver: Driver, phone: Authenticator) -> None:
    assert driver.begin_login().methods == ["sms", "passkey"]
    attempt, options = begin_challenge(driver)
    assert options["rpId"] == "localhost"
    assert driver.request(by_passkey(attempt, phone.sign(options))).secret
    assert driver.recorded("session_opened.v1")[-1]["method"] == "passkey"
    [reported] = driver.published("factor_changed")
    assert (reported["change"], reported["name"]) == ("passkey_added", "Telefonen min")


def test_staff_are_offered_the_passkey_first(driver: Driver) -> None:
    driver.person("saks@vann.example", orgnr=None, staff_roles=("caseworker",))
    staff = driver.actor(driver.log_in("saks@vann.example", portal="operator"), "operator")
    origin = identity_settings().operator_url
    made = Authenticator(origin=origin, rp_id="operator.localhost")
    options = driver.request(BeginPasskey(), staff).public_key
    assert options["rp"]["id"] == "operator.localhost"
    driver.request(AddPasskey(name="Nøkkel", credential=made.make(options)), staff)
    step = driver.begin_login("saks@vann.example", portal="operator")
    assert step.methods == ["passkey", "sms"]
    answer = made.sign(driver.request(AskLoginPasskey(attempt=step.attempt)).public_key)
    assert driver.request(by_passkey(step.attempt, answer)).secret


def test_passkey_is_bound_to_its_portal(driver: Driver, phone: Authenticator) -> None:
    driver.person(orgnr=None, staff_roles=("caseworker",))
    step = driver.begin_login(portal="operator")
    assert step.methods == ["sms"]
    refused = driver.refused(AskLoginPasskey(attempt=step.attempt))
    assert isinstance(refused, PasskeyRefused)


LIES: dict[str, dict[str, Any]] = {
    "another origin": {"origin": "https://portal.example.net"},
    "the other portal's origin": {"origin": "http://operator.localhost:8000"},
    "another host": {"rp_id": "portal.example.net"},
    "another challenge": {"challenge": "AAAA"},
    "nobody present": {"flags": 0},
    "a counter that stands still": {"counter": 0},
    "a signature of nothing": {"signature": b"\x30\x06\x02\x01\x01\x02\x01\x01"},
}


@pytest.mark.parametrize("lie", LIES)
def test_forged_assertion_is_rejected(driver: Driver, phone: Authenticator, lie: str) -> None:
    attempt, options = begin_challenge(driver)
    phone.counter = 5
    driver.request(by_passkey(attempt, phone.sign(options)))
    attempt, options = begin_challenge(driver)
    refused = driver.refused(by_passkey(attempt, phone.sign(options, **LIES[lie])))
    assert isinstance(refused, PasskeyRefused)
    assert driver.recorded("login_refused.v1")[-1]["why"] == "factor"


@pytest.mark.parametrize(
    "answer", ["{", "[]", "null", '"x"', "{}", '{"id": 1}', '{"id": {}}', '{"id": null}']
)
def test_malformed_assertion_is_rejected(driver: Driver, phone: Authenticator, answer: str) -> None:
    attempt, _ = begin_challenge(driver)
    assert isinstance(driver.refused(by_passkey(attempt, answer)), PasskeyRefused)


def test_assertion_with_a_corrupt_field_is_rejected(driver: Driver, phone: Authenticator) -> None:
    """Each field of a valid passkey assertion is corrupted in turn."""
    attempt, options = begin_challenge(driver)
    for part in ("clientDataJSON", "authenticatorData", "signature"):
        for rubbish in ("", "AA", "%%%", 7, None):
            driver.later(3700)
            attempt, options = begin_challenge(driver)
            whole = json.loads(phone.sign(options))
            whole["response"][part] = rubbish
            refused = driver.refused(by_passkey(attempt, json.dumps(whole)))
            assert isinstance(refused, PasskeyRefused), (part, rubbish)


def test_assertion_is_single_use_and_bound_to_its_attempt(
    driver: Driver, phone: Authenticator
) -> None:
    first, options = begin_challenge(driver)
    second, _ = begin_challenge(driver)
    answer = phone.sign(options)
    assert isinstance(driver.refused(by_passkey(second, answer)), PasskeyRefused)
    driver.request(by_passkey(first, answer))
    assert isinstance(driver.refused(by_passkey(first, answer)), LoginExpired)
    third, _ = begin_challenge(driver)
    assert isinstance(driver.refused(by_passkey(third, answer)), PasskeyRefused)


def test_wrong_assertion_consumes_the_challenge(driver: Driver, phone: Authenticator) -> None:
    attempt, options = begin_challenge(driver)
    driver.refused(by_passkey(attempt, "{}"))
    assert isinstance(driver.refused(by_passkey(attempt, phone.sign(options))), PasskeyRefused)


def test_assertion_could_be_retried_if_the_challenge_were_not_consumed(
    driver: Driver, phone: Authenticator, monkeypatch: pytest.MonkeyPatch
) -> None:
    attempt, options = begin_challenge(driver)
    monkeypatch.setattr(passkeys, "take_challenge", lambda *_: options["challenge"])
    driver.refused(by_passkey(attempt, "{}"))
    assert driver.request(by_passkey(attempt, phone.sign(options))).secret


def test_challenge_expires_after_five_minutes(driver: Driver, phone: Authenticator) -> None:
    attempt, options = begin_challenge(driver)
    driver.later(301)
    assert isinstance(driver.refused(by_passkey(attempt, phone.sign(options))), PasskeyRefused)


def test_clone_with_an_older_counter_is_rejected(driver: Driver, phone: Authenticator) -> None:
    phone.counter = 40
    attempt, options = begin_challenge(driver)
    driver.request(by_passkey(attempt, phone.sign(options)))
    phone.counter = 7
    attempt, options = begin_challenge(driver)
    assert isinstance(driver.refused(by_passkey(attempt, phone.sign(options))), PasskeyRefused)
    with begin(SYSTEM) as work:
        work.session.execute(update(Passkey).values(sign_count=0))
    attempt, options = begin_challenge(driver)
    assert driver.request(by_passkey(attempt, phone.sign(options))).secret  # check disabled


def test_second_of_two_assertions_with_the_same_counter_is_rejected(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    attempt, options = begin_challenge(driver)
    with begin(SYSTEM) as work:
        [compared] = passkeys.of_person(work.session, nora.user_id)
        driver.request(by_passkey(attempt, phone.sign(options)))
        with pytest.raises(PasskeyRefused):
            passkeys.record_use(work.session, compared, compared.sign_count + 1, work.now)


def test_failed_assertions_are_counted_separately_from_other_methods(
    driver: Driver, phone: Authenticator
) -> None:
    attempt = driver.begin_login().attempt
    for _ in range(5):
        assert isinstance(driver.refused(by_passkey(attempt, "{}")), PasskeyRefused)
    assert isinstance(driver.refused(by_passkey(attempt, "{}")), TooManyTries)
    right = CompleteFactor(attempt=attempt, method="sms", code=driver.code())
    assert driver.request(right).secret


def test_passkey_works_for_step_up(driver: Driver, nora: Actor, phone: Authenticator) -> None:
    driver.later(601)
    assert isinstance(driver.refused(BeginPasskey(), nora), StepUpNeeded)
    answer = phone.sign(driver.request(AskStepUpPasskey(), nora).public_key)
    assert driver.request(StepUp(method="passkey", code=answer), nora).secret
    assert driver.request(BeginPasskey(), nora).public_key["excludeCredentials"]


def test_login_challenge_cannot_be_used_for_step_up(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    _, options = begin_challenge(driver)
    answer = StepUp(method="passkey", code=phone.sign(options))
    assert isinstance(driver.refused(answer, nora), PasskeyRefused)


def test_passkey_is_listed_renamed_and_removed(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    [row] = driver.request(ListPasskeys(), nora).items
    assert (row.name, row.portal, row.used_at) == ("Telefonen min", "contractor", None)
    renamed = driver.request(RenamePasskey(passkey_id=row.passkey_id, name="Gammel telefon"), nora)
    assert renamed.name == "Gammel telefon"
    driver.request(RemovePasskey(passkey_id=row.passkey_id), nora)
    assert driver.request(ListPasskeys(), nora).items == []
    assert driver.begin_login().methods == ["sms"]
    assert driver.published("factor_changed")[-1]["change"] == "passkey_removed"


def test_last_second_factor_cannot_be_removed(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    with begin(SYSTEM) as work:
        work.session.execute(update(Person).values(mobile=None))
    [only] = driver.request(ListPasskeys(), nora).items
    assert isinstance(driver.refused(RemovePasskey(passkey_id=only.passkey_id), nora), LastFactor)
    assert driver.begin_login().methods == ["passkey"]


def test_user_cannot_change_another_users_passkey(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    [row] = driver.request(ListPasskeys(), nora).items
    driver.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    per = driver.actor(driver.log_in("per@muffe.example", "+4799900002"))
    for request in (
        RemovePasskey(passkey_id=row.passkey_id),
        RenamePasskey(passkey_id=row.passkey_id, name="Min"),
    ):
        assert isinstance(driver.refused(request, per), FactorNotFound)
    attempt = driver.begin_login("per@muffe.example").attempt
    refused = driver.refused(by_passkey(attempt, "{}"))
    assert isinstance(refused, InvalidRequest)


def test_forged_or_replayed_registration_is_rejected(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    other = Authenticator(origin=phone.origin, rp_id="localhost")
    for lie in ({"origin": "https://x.example"}, {"rp_id": "x.example"}, {"challenge": "AAAA"}):
        options = driver.request(BeginPasskey(), nora).public_key
        wrong = AddPasskey(name="Min", credential=other.make(options, **lie))
        assert isinstance(driver.refused(wrong, nora), PasskeyRefused), lie
    options = driver.request(BeginPasskey(), nora).public_key
    again = AddPasskey(name="Min", credential=phone.make(options))
    assert isinstance(driver.refused(again, nora), PasskeyRefused)
    assert isinstance(driver.refused(again, nora), PasskeyRefused)
    for rubbish in ("{", "{}", "null", '{"id": "AA", "rawId": "AA", "response": {}}'):
        driver.request(BeginPasskey(), nora)
        refused = driver.refused(AddPasskey(name="Min", credential=rubbish), nora)
        assert isinstance(refused, PasskeyRefused), rubbish


def test_user_is_limited_to_ten_passkeys(driver: Driver, nora: Actor, phone: Authenticator) -> None:
    with begin(SYSTEM) as work:
        one = work.session.scalars(select(Passkey)).one()
        for number in range(MAX_PASSKEYS - 1):
            kept = {c.key: getattr(one, c.key) for c in Passkey.__table__.columns}
            own = {"passkey_id": f"copy-{number}", "credential_id": f"copy-{number}"}
            work.session.add(Passkey(**{**kept, **own}))
    options = driver.request(BeginPasskey(), nora).public_key
    fresh = Authenticator(origin=phone.origin, rp_id="localhost").make(options)
    refused = driver.refused(AddPasskey(name="En til", credential=fresh), nora)
    assert isinstance(refused, TooManyPasskeys)


def test_of_two_passkeys_only_the_one_meant_is_used_or_removed(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    registered(driver, nora, "Nøkkel")
    attempt, options = begin_challenge(driver)
    driver.request(by_passkey(attempt, phone.sign(options)))
    rows = {row.name: row for row in driver.request(ListPasskeys(), nora).items}
    assert [name for name, row in rows.items() if row.used_at] == ["Telefonen min"]
    driver.request(RemovePasskey(passkey_id=rows["Nøkkel"].passkey_id), nora)
    assert [row.name for row in driver.request(ListPasskeys(), nora).items] == ["Telefonen min"]


def test_registration_challenge_cannot_be_used_for_step_up(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    options = driver.request(AskStepUpPasskey(), nora).public_key
    for_adding = driver.request(BeginPasskey(), nora).public_key["challenge"]
    driver.request(StepUp(method="passkey", code=phone.sign(options)), nora)
    answer = StepUp(method="passkey", code=phone.sign(options, challenge=for_adding))
    assert isinstance(driver.refused(answer, nora), PasskeyRefused)

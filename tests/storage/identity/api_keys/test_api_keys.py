"""API keys: the secret is shown once, the key is its own actor, and revocation is immediate."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis.db import ended_sessions
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.chassis.messages.refusal import ScopeMissing
from services.identity.accounts.sweeps import erase_due
from services.identity.api_keys.rules import MAX_KEYS
from services.identity.api_keys.sweeps import warn_of_expiring_keys
from services.identity.contract.errors import (
    ApiKeyNotFound,
    FirmNotOpen,
    OnHold,
    SessionEnded,
    StepUpNeeded,
    TooManyApiKeys,
)
from services.identity.contract.operations.api_keys import (
    CheckApiKey,
    CreateApiKey,
    ListApiKeys,
    RevokeApiKey,
)
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.api_keys import ApiScope, NewApiKey
from services.identity.store import people
from tests.storage.identity.driver import OTHER_ORGNR, SYSTEM, TRAINING, Driver

OFFICE = Caller(address="192.0.2.1")
READS: tuple[ApiScope, ...] = ("cases:read", "documents:read")


def make(driver: Driver, actor: Actor, *scopes: ApiScope, days: int = 365) -> NewApiKey:
    """Create an API key for the plumbing firm's ERP system."""
    request = CreateApiKey(name="Rørbok ERP", scopes=list(scopes or READS), valid_days=days)
    return driver.request(request, actor)


def test_secret_is_shown_once_and_stored_as_a_hash(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    assert made.secret.startswith("epk_")
    assert made.secret.startswith(made.prefix)
    assert len(made.secret) - len(made.prefix) >= 35
    listed = driver.request(ListApiKeys(), nora).items
    assert [key.key_id for key in listed] == [made.key_id]
    assert made.secret not in str(listed)
    [reported] = driver.published("api_key_created")
    assert (reported["key_id"], reported["created_by"]) == (made.key_id, "Nora Nordvik")
    assert reported["scopes"] == list(READS)
    assert made.secret not in str(reported)
    with begin(SYSTEM) as work:
        kept = work.session.connection().exec_driver_sql("SELECT api_key::text FROM api_key").all()
    assert made.secret not in str(kept)


def test_key_acts_for_its_firm_with_at_most_applicant_rights(driver: Driver, nora: Actor) -> None:
    reading = driver.request(CheckApiKey(secret=make(driver, nora).secret))
    writing = driver.request(
        CheckApiKey(secret=make(driver, nora, "cases:write", "cases:read").secret)
    )
    assert reading.actor.roles == {"reader"}
    assert writing.actor.roles == {"applicant"}
    for checked in (reading, writing):
        actor = checked.actor
        assert (actor.audience, actor.name, actor.firm_approved) == (
            "contractor",
            "Rørbok ERP",
            True,
        )
        assert (actor.firm_id, actor.utility) == (nora.firm_id, nora.utility)
        assert actor.user_id == actor.session_id == checked.session_id
    assert writing.scopes == {"cases:read", "cases:write"}


def test_creating_a_key_requires_an_administrator_with_recent_step_up(
    driver: Driver, nora: Actor
) -> None:
    applicant = nora.model_copy(update={"roles": frozenset({"applicant"})})
    request = CreateApiKey(name="ERP", scopes=["cases:read"])
    assert isinstance(driver.refused(request, applicant), RoleMissing)
    assert isinstance(driver.refused(ListApiKeys(), applicant), RoleMissing)
    assert isinstance(driver.refused(RevokeApiKey(key_id="x"), applicant), RoleMissing)
    machine = driver.request(CheckApiKey(secret=make(driver, nora).secret)).actor
    as_admin = machine.model_copy(update={"roles": frozenset({"firm_admin"})})
    assert isinstance(driver.refused(request, as_admin), ScopeMissing)
    driver.later(11 * 60)
    assert isinstance(driver.refused(request, nora), StepUpNeeded)
    assert driver.count("api_key") == 1


def test_pending_firm_cannot_create_a_key(driver: Driver) -> None:
    driver.registered()
    waiting = driver.actor(driver.log_in())
    refusal = driver.refused(CreateApiKey(name="ERP", scopes=["cases:read"]), waiting)
    assert isinstance(refusal, FirmNotOpen)


def test_revocation_is_immediate_and_published(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    driver.request(RevokeApiKey(key_id=made.key_id), nora)
    assert isinstance(driver.refused(CheckApiKey(secret=made.secret)), SessionEnded)
    assert driver.published("session_ended")[-1]["session_id"] == made.key_id
    assert made.key_id in ended_sessions.EndedSessions()
    [entry] = driver.recorded("api_key_revoked.v1")
    assert (entry["key_id"], entry["name"]) == (made.key_id, "Rørbok ERP")
    assert driver.request(ListApiKeys(), nora).items == []
    assert isinstance(driver.refused(RevokeApiKey(key_id=made.key_id), nora), ApiKeyNotFound)
    kept, ended = make(driver, nora, days=30), make(driver, nora, days=30)
    driver.request(RevokeApiKey(key_id=ended.key_id), nora)
    driver.later(timedelta(days=17).total_seconds())
    with begin(SYSTEM) as work:
        warn_of_expiring_keys(work)
    assert [reported["key_id"] for reported in driver.published("api_key_expiring")] == [
        kept.key_id
    ]


def test_keys_are_isolated_between_firms_and_utilities(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    other = driver.firm(OTHER_ORGNR)
    for outsider in (
        nora.model_copy(update={"firm_id": other}),
        nora.model_copy(update={"utility": TRAINING}),
    ):
        assert driver.request(ListApiKeys(), outsider).items == []
        refusal = driver.refused(RevokeApiKey(key_id=made.key_id), outsider)
        assert isinstance(refusal, ApiKeyNotFound)
    assert driver.request(CheckApiKey(secret=made.secret)).session_id == made.key_id


def test_key_expires_after_one_warning_two_weeks_before(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora, days=30)
    assert (made.expires_at - made.created_at, made.expires_soon) == (timedelta(days=30), False)
    with begin(SYSTEM) as work:
        assert warn_of_expiring_keys(work) == 0
    driver.later(timedelta(days=16, minutes=1).total_seconds())
    for expected in (1, 0):
        with begin(SYSTEM) as work:
            assert warn_of_expiring_keys(work) == expected
    assert [reported["key_id"] for reported in driver.published("api_key_expiring")] == [
        made.key_id
    ]
    assert driver.request(ListApiKeys(), nora).items[0].expires_soon
    assert driver.request(CheckApiKey(secret=made.secret)).ends_at == made.expires_at
    driver.later(timedelta(days=14).total_seconds())
    assert isinstance(driver.refused(CheckApiKey(secret=made.secret)), SessionEnded)
    for days, kept in ((364, 1), (1, 0)):
        driver.later(timedelta(days=days).total_seconds())
        with begin(SYSTEM) as work:
            erase_due(work)
        assert driver.count("api_key") == kept, "it is erased a year after it ran out"


def test_use_is_recorded_and_a_new_ip_address_is_audited(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    for address in ("192.0.2.1", "192.0.2.1", "192.0.2.77"):
        driver.request(CheckApiKey(secret=made.secret, caller=Caller(address=address)))
    used = [entry["address"] for entry in driver.recorded("api_key_used.v1")]
    assert used == ["192.0.2.1", "192.0.2.77"]
    assert driver.request(ListApiKeys(), nora).items[0].last_used_at is not None
    driver.later(timedelta(days=1, minutes=1).total_seconds())
    driver.request(CheckApiKey(secret=made.secret, caller=Caller(address="192.0.2.77")))
    assert len(driver.recorded("api_key_used.v1")) == 3


def test_check_without_a_caller_is_not_recorded_as_use(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    driver.request(CheckApiKey(secret=made.secret))
    assert driver.request(ListApiKeys(), nora).items[0].last_used_at is None


def test_key_of_a_suspended_firm_is_rejected(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    with begin(SYSTEM) as work:
        work.session.connection().exec_driver_sql("UPDATE firm_at_utility SET status = 'suspended'")
    assert isinstance(driver.refused(CheckApiKey(secret=made.secret)), SessionEnded)


def test_firm_is_limited_to_twenty_keys(driver: Driver, nora: Actor) -> None:
    for _ in range(MAX_KEYS):
        make(driver, nora)
    refusal = driver.refused(CreateApiKey(name="ERP", scopes=["cases:read"]), nora)
    assert isinstance(refusal, TooManyApiKeys)
    assert refusal.facts == {"most": MAX_KEYS}


def test_invalid_key_is_rejected(driver: Driver, nora: Actor) -> None:
    made = make(driver, nora)
    for secret in ("epk_", made.prefix, made.secret[:-1], made.secret + "x", "epk_" + "a" * 43):
        assert isinstance(driver.refused(CheckApiKey(secret=secret)), SessionEnded)


def test_last_use_is_updated_once_a_minute(driver: Driver, nora: Actor) -> None:
    check = CheckApiKey(secret=make(driver, nora).secret, caller=Caller(address="192.0.2.1"))
    used = []
    for seconds in (0, 45, 16):
        driver.later(seconds)
        driver.request(check)
        used.append(driver.request(ListApiKeys(), nora).items[0].last_used_at)
    assert used[0] == used[1] < used[2]


def test_no_key_is_created_in_the_day_after_a_change_of_mobile(driver, nora):
    with begin(SYSTEM) as work:
        people.lock(work.session, nora.user_id).held_until = work.now + timedelta(hours=24)
    with pytest.raises(OnHold):
        make(driver, nora)

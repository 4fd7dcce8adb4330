"""Personal data: export, self-service erasure and erasure of inactive accounts."""

from __future__ import annotations

import json
from typing import Any

import pytest
from sqlalchemy import select, text, update

from services.chassis.db import audit
from services.chassis.db.tables import Outbox
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.accounts.sweeps import deactivate_inactive
from services.identity.contract.errors import LastAdministrator, SessionEnded, StepUpNeeded
from services.identity.contract.operations.invitations import InviteUser
from services.identity.contract.operations.people import UpdateMe
from services.identity.contract.operations.privacy import EraseMe, ExportMe
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.users import LockUser, UnlockUser
from services.identity.settings import IdentitySettings, identity_settings
from tests.storage.identity.driver import NORA, NORAS_MOBILE, SYSTEM, Driver

PER, PERS_MOBILE = "per@muffe.example", "+4799900002"
DAY = 24 * 3600


@pytest.fixture
def per(driver: Driver, nora: Actor) -> str:
    return driver.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")


def stored_rows(driver: Driver) -> str:
    """Return all rows of identity's tables as text, except audit, outbox and idempotency."""
    beside = ("audit", "audit_head", "outbox", "idempotency")
    with begin(SYSTEM) as work:
        names = work.session.scalars(
            text("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        )
        rows: list[Any] = []
        for name in names.all():
            if name not in beside:
                found = work.session.execute(text(f'SELECT * FROM "{name}"'))  # noqa: S608 - schema table name
                rows += [tuple(row) for row in found]
    return repr(rows)


def sweep() -> int:
    with begin(SYSTEM) as work:
        return deactivate_inactive(work)


def test_the_export_holds_everything_but_secrets(driver: Driver, nora: Actor) -> None:
    driver.request(InviteUser(email=PER, roles=["reader"]), nora)
    export = driver.request(ExportMe(), nora)
    assert (export.profile.email, export.profile.mobile) == (NORA, NORAS_MOBILE)
    assert [(place.firm, place.roles) for place in export.places] == [
        ("Muffe og Kran AS", ["firm_admin"])
    ]
    assert [invitation.to for invitation in export.invitations] == [PER]
    assert export.second_factors == ["sms"]
    assert "session_opened.v1" in [entry.tag for entry in export.trail]
    written = export.model_dump_json()
    for secret in ("argon2", "hash", 'password":"'):
        assert secret not in written
    assert len(driver.recorded("data_exported")) == 1


def test_erasure_leaves_only_the_persons_id(driver: Driver, nora: Actor, per: str) -> None:
    opened = driver.log_in(PER, PERS_MOBILE)
    driver.request(InviteUser(email="pumpe@muffe.example", roles=["reader"]), nora)
    driver.request(EraseMe(), driver.actor(opened))
    check = CheckSession(secret=opened.secret, portal="contractor")
    assert isinstance(driver.refused(check), SessionEnded)
    [reported] = driver.published("person_erased")
    assert reported == {
        "person_id": per,
        "revision": driver.published("person_changed")[-1]["revision"] + 1,
    }
    everything = stored_rows(driver)
    for trace in (PER, PERS_MOBILE, "Per Pump"):
        assert trace not in everything
    assert per in everything
    with pytest.raises(Exception, match="WrongLogin"):
        driver.begin_login(PER)
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    assert driver.log_in(PER, PERS_MOBILE).person.person_id != per


def test_audit_log_records_erasure_without_addresses(driver: Driver, nora: Actor, per: str) -> None:
    driver.request(EraseMe(), driver.actor(driver.log_in(PER, PERS_MOBILE)))
    with begin(SYSTEM) as work:
        assert audit.breaks(work.session, f"person:{per}") == []
        facts = work.session.scalars(text("SELECT facts FROM audit")).all()
    assert len(driver.recorded("person_erased.v1")) == 1
    written = json.dumps(facts, ensure_ascii=False)
    for trace in (PER, PERS_MOBILE, "Per Pump"):
        assert trace not in written


def test_published_events_of_an_erased_person_are_scrubbed(
    driver: Driver, nora: Actor, per: str
) -> None:
    opened = driver.log_in(PER, PERS_MOBILE)
    with begin(SYSTEM) as work:
        work.session.execute(update(Outbox).values(published_at=work.now))
    driver.request(UpdateMe(language="nn"), driver.actor(opened))
    driver.request(EraseMe(), driver.actor(opened))
    assert driver.published("person_changed")[-1]["language"] == "nn", "not before it has gone out"
    assert "person_erased.v1" in notified_about(per)
    with begin(SYSTEM) as work:
        kept_of_others = work.session.scalars(
            select(Outbox.data).where(Outbox.aggregate == nora.user_id)
        ).all()
        work.session.execute(update(Outbox).values(published_at=work.now))
    assert all(kept_of_others)
    sweep()
    assert set(notified_about(per).values()) == {"{}"}


def notified_about(person_id: str) -> dict[str, str]:
    """Return a person's outbox payloads by event type; published ones must hold no address."""
    with begin(SYSTEM) as work:
        rows = work.session.scalars(select(Outbox).where(Outbox.aggregate == person_id)).all()
        assert all(PER not in str(row.data) for row in rows if row.published_at)
        return {row.type: str(row.data) for row in rows}


def test_last_administrator_cannot_erase_their_account(driver: Driver, nora: Actor) -> None:
    assert isinstance(driver.refused(EraseMe(), nora), LastAdministrator)
    assert driver.published("person_erased") == []
    driver.later(601)
    assert isinstance(driver.refused(EraseMe(), nora), StepUpNeeded)


def test_erasure_ends_both_firm_membership_and_staff_position(
    driver: Driver, nora: Actor, per: str
) -> None:
    driver.person("siri@vann.example", mobile="+4799900011", orgnr=None, name="Siri Sjef",
                staff_roles=("administrator",))  # fmt: skip
    driver.person(PER, orgnr=None, staff_roles=("editor",))
    driver.request(EraseMe(), driver.actor(driver.log_in(PER, PERS_MOBILE)))
    opened = driver.log_in("siri@vann.example", "+4799900011", portal="operator")
    siri = driver.actor(opened, "operator")
    assert [row.name for row in driver.request(ListStaff(), siri).items] == ["Siri Sjef"]
    driver.later(700)
    again = driver.actor(
        driver.log_in("siri@vann.example", "+4799900011", portal="operator"), "operator"
    )
    assert isinstance(driver.refused(EraseMe(), again), LastAdministrator)


def test_locked_administrator_can_erase_their_account(
    driver: Driver, nora: Actor, per: str
) -> None:
    """A user who is locked in one firm can erase the account from a session in another firm."""
    driver.firm("312124718", firm={"name": "Kumlokket AS"})
    driver.person(PER, orgnr="312124718", firm_roles=("reader",))
    driver.request(LockUser(person_id=per), nora)
    driver.request(EraseMe(), driver.actor(driver.log_in(PER, PERS_MOBILE)))
    assert len(driver.published("person_erased")) == 1


def test_unused_account_is_warned_deactivated_and_erased(
    driver: Driver, nora: Actor, per: str
) -> None:
    settings = identity_settings()
    driver.person(PER, mobile=PERS_MOBILE, firm_roles=("firm_admin",))
    driver.later(settings.inactive_warn_days * DAY + 60)
    assert sweep() == 2
    assert sweep() == 0
    warned = driver.published("inactivity_warned")
    assert {each["email"] for each in warned} == {NORA, PER}

    driver.later(settings.inactive_rest_days * DAY - 60)
    driver.log_in()
    driver.later(120)
    assert sweep() == 1
    assert driver.published("person_changed")[-1]["active"] is False
    with pytest.raises(Exception, match="AccountDeactivated"):
        driver.begin_login(PER)
    nora_again = driver.actor(driver.log_in())
    assert driver.request(UnlockUser(person_id=per), nora_again).state == "active"
    assert sweep() == 0, "its time begins anew"
    driver.log_in(PER, PERS_MOBILE)


def test_account_is_erased_a_year_after_deactivation(driver: Driver, nora: Actor, per: str) -> None:
    settings = identity_settings()
    for days in (
        settings.inactive_warn_days,
        settings.inactive_rest_days,
        settings.inactive_erase_days,
    ):
        driver.later(days * DAY + 60)
        assert sweep() == 1, "Nora is the firm's only administrator"
    assert len(driver.published("person_erased")) == 1
    assert sweep() == 0
    assert PER not in stored_rows(driver)


def test_inactivity_settings_cannot_be_zero(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("INACTIVE_WARN_DAYS", "INACTIVE_REST_DAYS", "INACTIVE_ERASE_DAYS"):
        monkeypatch.setenv(name, "0")
        with pytest.raises(ValueError, match=name.lower()):
            IdentitySettings()
        monkeypatch.delenv(name)

"""Firm qualifications: submission, verification, presence in the actor, and reminders."""

from __future__ import annotations

from datetime import time, timedelta

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest, RoleMissing
from services.chassis.norway import at_local_time
from services.identity.contract.errors import QualificationNotFound, QualificationNotOpen
from services.identity.contract.operations.firms import SuspendFirm
from services.identity.contract.operations.qualifications import (
    DropQualification,
    GetApplicant,
    ListQualifications,
    RefuseQualification,
    StateQualification,
    VerifyQualification,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.firms.sweeps import remind_of_qualifications
from services.identity.store import qualifications
from tests.storage.identity.driver import NORAS_MOBILE, OTHER_ORGNR, SYSTEM, TRAINING, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

DAY = 24 * 3600


@pytest.fixture
def session(driver: Driver) -> OpenedSession:
    driver.firm()
    driver.person()
    return driver.log_in()


@pytest.fixture
def nora(driver: Driver, session: OpenedSession) -> Actor:
    return driver.actor(session)


def adk1(days: int | None = 90) -> StateQualification:
    """Return a request for an ADK1 certificate that expires in `days` days."""
    today = clock.today()
    return StateQualification(
        type="adk1",
        number="ADK-4711",
        holder="Nora Nordvik",
        issued_on=today - timedelta(days=30),
        expires_on=today + timedelta(days=days) if days is not None else None,
        document_id="doc-1",
    )


def test_verified_qualification_is_valid_through_its_last_day(
    driver: Driver, session: OpenedSession, nora: Actor
) -> None:
    stated = driver.request(adk1(), nora)
    assert (stated.state, stated.valid, stated.title["en"]) == (
        "waiting",
        False,
        "ADK1 certificate",
    )
    assert driver.actor(session).qualifications == frozenset()
    [waiting] = driver.request(ListQualifications(), driver.registrar()).items
    assert (waiting.firm_name, waiting.document_id) == ("Muffe og Kran AS", "doc-1")

    verify = VerifyQualification(qualification_id=stated.qualification_id)
    assert driver.request(verify, driver.registrar()).valid
    assert driver.actor(session).qualifications == {"adk1"}
    driver.firm(OTHER_ORGNR)
    driver.person(PER, mobile=PERS_MOBILE, orgnr=OTHER_ORGNR, name="Per Pump")
    assert driver.actor(driver.log_in(PER, PERS_MOBILE)).qualifications == frozenset()
    [reported] = driver.published("qualification_decided")
    assert (reported["state"], reported["email"], reported["number"]) == (
        "verified",
        "post@muffe.example",
        "ADK-4711",
    )
    assert isinstance(driver.refused(verify, driver.registrar()), QualificationNotOpen)
    assert driver.request(ListQualifications(), driver.registrar()).items == []

    noon = at_local_time(stated.expires_on, time(12))  # 90 days may include a change of the clocks
    driver.later((noon - clock.now()).total_seconds())
    [last_day] = driver.request(ListQualifications(), nora).items
    assert last_day.valid
    assert driver.actor(driver.log_in()).qualifications == {"adk1"}
    driver.later(DAY)
    [over] = driver.request(ListQualifications(), nora).items
    assert (over.state, over.valid) == ("verified", False)
    assert driver.actor(driver.log_in()).qualifications == frozenset()


def test_qualification_is_rejected_with_a_reason(driver: Driver, nora: Actor) -> None:
    stated = driver.request(adk1(), nora)
    refuse = RefuseQualification(qualification_id=stated.qualification_id, reason="Uleselig kopi")
    refused = driver.request(refuse, driver.registrar())
    assert (refused.state, refused.reason, refused.valid) == ("refused", "Uleselig kopi", False)
    assert driver.published("qualification_decided")[0]["reason"] == "Uleselig kopi"


def test_invalid_qualification_gets_field_errors(driver: Driver, nora: Actor) -> None:
    today = clock.today()
    wrong = StateQualification(
        type="svart_belte", number="1", issued_on=today + timedelta(days=2), expires_on=today
    )
    refused = driver.refused(wrong.model_copy(update={"expires_on": today - timedelta(1)}), nora)
    assert isinstance(refused, InvalidRequest)
    assert [(error.field, error.code) for error in refused.errors] == [
        ("type", "literal_error"),
        ("issued_on", "date_in_future"),
        ("expires_on", "date_past"),
    ]
    nameless = driver.refused(adk1().model_copy(update={"holder": ""}), nora)
    assert [(error.field, error.code) for error in nameless.errors] == [("holder", "missing")]
    firms_own = StateQualification(type="sentral_godkjenning", number="SG1", issued_on=today)
    assert driver.request(firms_own, nora).holder == ""
    assert driver.request(adk1(days=0), nora).state == "waiting", "valid through its last day"
    assert driver.recorded("qualification_stated.v1")


def test_roles_and_tenant_isolation(driver: Driver, nora: Actor) -> None:
    stated = driver.request(adk1(), nora)
    other = driver.firm(OTHER_ORGNR)
    outsider = nora.model_copy(update={"firm_id": other})
    drop = DropQualification(qualification_id=stated.qualification_id)
    assert driver.request(ListQualifications(), outsider).items == []
    assert isinstance(driver.refused(drop, outsider), QualificationNotFound)
    reader = nora.model_copy(update={"roles": frozenset({"reader"})})
    assert len(driver.request(ListQualifications(), reader).items) == 1
    caseworker = driver.registrar().model_copy(update={"roles": frozenset({"caseworker"})})
    for request, actor in (
        (adk1(), reader),
        (drop, reader),
        (ListQualifications(), caseworker),
        (VerifyQualification(qualification_id=stated.qualification_id), caseworker),
    ):
        assert isinstance(driver.refused(request, actor), RoleMissing)
    elsewhere = driver.registrar(TRAINING)
    assert driver.request(ListQualifications(), elsewhere).items == []
    verify = VerifyQualification(qualification_id=stated.qualification_id)
    assert isinstance(driver.refused(verify, elsewhere), QualificationNotFound)
    kept = driver.request(adk1(days=None), nora)
    driver.request(drop, nora)
    [left] = driver.request(ListQualifications(), nora).items
    assert left.qualification_id == kept.qualification_id


def test_expiry_reminders_are_sent_60_and_14_days_ahead(driver: Driver, nora: Actor) -> None:
    stated = driver.request(adk1(days=90), nora)
    forever = driver.request(adk1(days=None), nora)
    for each in (stated, forever):
        verify = VerifyQualification(qualification_id=each.qualification_id)
        driver.request(verify, driver.registrar())

    def reminded_after(days: int) -> int:
        driver.later(days * DAY)
        with begin(SYSTEM) as work:
            return remind_of_qualifications(work)

    assert [reminded_after(days) for days in (0, 29, 1, 0, 20, 26, 0, 10, 5)] == [
        0,
        0,
        1,
        0,
        0,
        1,
        0,
        0,
        0,
    ]
    assert [reported["days"] for reported in driver.published("qualification_ending")] == [60, 14]


def test_no_reminder_if_unverified_or_the_firm_is_suspended(driver: Driver, nora: Actor) -> None:
    stated = driver.request(adk1(days=30), nora)
    with begin(SYSTEM) as work:
        assert remind_of_qualifications(work) == 0
    registrar = driver.stepped_up_registrar()
    driver.request(VerifyQualification(qualification_id=stated.qualification_id), registrar)
    driver.request(SuspendFirm(firm_id=nora.firm_id, reason="Konkurs"), registrar)
    with begin(SYSTEM) as work:
        assert remind_of_qualifications(work) == 0


def test_forms_are_prefilled_from_certificates_that_are_neither_refused_nor_expired(
    driver: Driver, nora: Actor
) -> None:
    refused = driver.request(adk1(), nora)
    refusal = RefuseQualification(qualification_id=refused.qualification_id, reason="Uleselig")
    driver.request(refusal, driver.registrar())
    driver.request(adk1(days=1), nora)
    driver.request(adk1(days=None).model_copy(update={"number": "ADK-1"}), nora)
    driver.later(3 * DAY)

    applicant = driver.request(GetApplicant(), nora)

    assert [(each.number, each.holder) for each in applicant.certificates] == [
        ("ADK-1", "Nora Nordvik")
    ]
    assert applicant.mobile == NORAS_MOBILE


@pytest.mark.parametrize("state", ["expired", "reminded"])
def test_finished_qualifications_do_not_fill_the_reminder_batch(driver, nora, monkeypatch, state):
    monkeypatch.setattr(qualifications, "MAX_ROWS", 1)
    for days in (3, 30):
        stated = driver.request(adk1(days), nora).qualification_id
        driver.request(VerifyQualification(qualification_id=stated), driver.registrar())
    if state == "expired":
        driver.later(5 * DAY)
    with begin(SYSTEM) as work:
        sent = [remind_of_qualifications(work) for _ in range(2)]
    assert sent == ([1, 0] if state == "expired" else [1, 1])

"""Firm qualifications: submission, verification, presence in the actor, and reminders."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest, RoleMissing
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
from tests.storage.identity.desk import NORAS_MOBILE, OTHER_ORGNR, SYSTEM, TRAINING, Desk
from tests.storage.identity.invited import PER, PERS_MOBILE

DAY = 24 * 3600


@pytest.fixture
def session(desk: Desk) -> OpenedSession:
    desk.firm()
    desk.person()
    return desk.log_in()


@pytest.fixture
def nora(desk: Desk, session: OpenedSession) -> Actor:
    return desk.actor(session)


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
    desk: Desk, session: OpenedSession, nora: Actor
) -> None:
    stated = desk.ask(adk1(), nora)
    assert (stated.state, stated.valid, stated.title["en"]) == (
        "waiting",
        False,
        "ADK1 certificate",
    )
    assert desk.actor(session).qualifications == frozenset()
    [waiting] = desk.ask(ListQualifications(), desk.registrar()).items
    assert (waiting.firm_name, waiting.document_id) == ("Muffe og Kran AS", "doc-1")

    verify = VerifyQualification(qualification_id=stated.qualification_id)
    assert desk.ask(verify, desk.registrar()).valid
    assert desk.actor(session).qualifications == {"adk1"}
    desk.firm(OTHER_ORGNR)
    desk.person(PER, mobile=PERS_MOBILE, orgnr=OTHER_ORGNR, name="Per Pump")
    assert desk.actor(desk.log_in(PER, PERS_MOBILE)).qualifications == frozenset()
    [told] = desk.told("qualification_decided")
    assert (told["state"], told["email"], told["number"]) == (
        "verified",
        "post@muffe.example",
        "ADK-4711",
    )
    assert isinstance(desk.refused(verify, desk.registrar()), QualificationNotOpen)
    assert desk.ask(ListQualifications(), desk.registrar()).items == []

    desk.later(90 * DAY)
    [last_day] = desk.ask(ListQualifications(), nora).items
    assert last_day.valid
    desk.later(DAY)
    [over] = desk.ask(ListQualifications(), nora).items
    assert (over.state, over.valid) == ("verified", False)
    assert desk.actor(desk.log_in()).qualifications == frozenset()


def test_qualification_is_rejected_with_a_reason(desk: Desk, nora: Actor) -> None:
    stated = desk.ask(adk1(), nora)
    refuse = RefuseQualification(qualification_id=stated.qualification_id, reason="Uleselig kopi")
    refused = desk.ask(refuse, desk.registrar())
    assert (refused.state, refused.reason, refused.valid) == ("refused", "Uleselig kopi", False)
    assert desk.told("qualification_decided")[0]["reason"] == "Uleselig kopi"


def test_invalid_qualification_gets_field_errors(desk: Desk, nora: Actor) -> None:
    today = clock.today()
    wrong = StateQualification(
        type="svart_belte", number="1", issued_on=today + timedelta(days=2), expires_on=today
    )
    refused = desk.refused(wrong.model_copy(update={"expires_on": today - timedelta(1)}), nora)
    assert isinstance(refused, InvalidRequest)
    assert [(error.field, error.code) for error in refused.errors] == [
        ("type", "literal_error"),
        ("issued_on", "date_in_future"),
        ("expires_on", "date_past"),
    ]
    nameless = desk.refused(adk1().model_copy(update={"holder": ""}), nora)
    assert [(error.field, error.code) for error in nameless.errors] == [("holder", "missing")]
    firms_own = StateQualification(type="sentral_godkjenning", number="SG1", issued_on=today)
    assert desk.ask(firms_own, nora).holder == ""
    assert desk.recorded("qualification_stated.v1")


def test_roles_and_tenant_isolation(desk: Desk, nora: Actor) -> None:
    stated = desk.ask(adk1(), nora)
    other = desk.firm(OTHER_ORGNR)
    stranger = nora.model_copy(update={"firm_id": other})
    drop = DropQualification(qualification_id=stated.qualification_id)
    assert desk.ask(ListQualifications(), stranger).items == []
    assert isinstance(desk.refused(drop, stranger), QualificationNotFound)
    reader = nora.model_copy(update={"roles": frozenset({"reader"})})
    assert len(desk.ask(ListQualifications(), reader).items) == 1
    caseworker = desk.registrar().model_copy(update={"roles": frozenset({"caseworker"})})
    for request, actor in (
        (adk1(), reader),
        (drop, reader),
        (ListQualifications(), caseworker),
        (VerifyQualification(qualification_id=stated.qualification_id), caseworker),
    ):
        assert isinstance(desk.refused(request, actor), RoleMissing)
    elsewhere = desk.registrar(TRAINING)
    assert desk.ask(ListQualifications(), elsewhere).items == []
    verify = VerifyQualification(qualification_id=stated.qualification_id)
    assert isinstance(desk.refused(verify, elsewhere), QualificationNotFound)
    kept = desk.ask(adk1(days=None), nora)
    desk.ask(drop, nora)
    [left] = desk.ask(ListQualifications(), nora).items
    assert left.qualification_id == kept.qualification_id


def test_expiry_reminders_are_sent_60_and_14_days_ahead(desk: Desk, nora: Actor) -> None:
    stated = desk.ask(adk1(days=90), nora)
    forever = desk.ask(adk1(days=None), nora)
    for each in (stated, forever):
        verify = VerifyQualification(qualification_id=each.qualification_id)
        desk.ask(verify, desk.registrar())

    def reminded_after(days: int) -> int:
        desk.later(days * DAY)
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
    assert [told["days"] for told in desk.told("qualification_ending")] == [60, 14]


def test_no_reminder_if_unverified_or_the_firm_is_suspended(desk: Desk, nora: Actor) -> None:
    stated = desk.ask(adk1(days=30), nora)
    with begin(SYSTEM) as work:
        assert remind_of_qualifications(work) == 0
    registrar = desk.stepped_up_registrar()
    desk.ask(VerifyQualification(qualification_id=stated.qualification_id), registrar)
    desk.ask(SuspendFirm(firm_id=nora.firm_id, reason="Konkurs"), registrar)
    with begin(SYSTEM) as work:
        assert remind_of_qualifications(work) == 0


def test_forms_are_prefilled_from_certificates_that_are_neither_refused_nor_expired(
    desk: Desk, nora: Actor
) -> None:
    refused = desk.ask(adk1(), nora)
    refusal = RefuseQualification(qualification_id=refused.qualification_id, reason="Uleselig")
    desk.ask(refusal, desk.registrar())
    desk.ask(adk1(days=1), nora)
    desk.ask(adk1(days=None).model_copy(update={"number": "ADK-1"}), nora)
    desk.later(3 * DAY)

    applicant = desk.ask(GetApplicant(), nora)

    assert [(each.number, each.holder) for each in applicant.certificates] == [
        ("ADK-1", "Nora Nordvik")
    ]
    assert applicant.mobile == NORAS_MOBILE

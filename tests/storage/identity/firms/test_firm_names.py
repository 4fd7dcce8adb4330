"""Firm name changes need approval, so that a firm cannot impersonate the utility."""

from __future__ import annotations

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest, RoleMissing
from services.identity.contract.errors import FirmProfileChanged, NameNotWaiting
from services.identity.contract.operations.firm_profile import GetFirmProfile, UpdateFirm
from services.identity.contract.operations.firms import (
    ApproveFirm,
    ApproveFirmName,
    FindFirms,
    GetFirm,
    ListFirms,
    RefuseFirmName,
    RejectFirm,
)
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.firms.firm_record import apply_registry_answer
from services.identity.store import enhetsregisteret
from tests.storage.identity.desk import BERGEN, ORGNR, SYSTEM, Desk, registration

OLD, BAIT = "Muffe og Kran AS", "Fjordby vann og avløp"


def registered(desk: Desk, name: str) -> None:
    """Store and apply an Enhetsregisteret response with this firm name."""
    answer = RegistryAnswer(source="enhetsregisteret", found=True, orgnr=ORGNR, name=name)
    with begin(SYSTEM) as work:
        enhetsregisteret.save_answer(work.session, answer, work.now)
        apply_registry_answer(work, answer)


def test_new_name_is_not_used_before_approval(desk: Desk, nora: Actor) -> None:
    profile = desk.ask(UpdateFirm(name=BAIT, phone="55 56 78 16"), nora)
    assert (profile.name, profile.wanted_name, profile.phone) == (OLD, BAIT, "+4755567816")
    assert desk.ask(FindFirms(q=BAIT, utility=BERGEN)).items == []
    assert {told["name"] for told in desk.told("firm_changed")} == {OLD}
    [asked] = desk.recorded("firm_name_asked.v1")
    assert asked["wanted"] == BAIT
    [waiting] = desk.ask(ListFirms(status="waiting"), desk.registrar()).items
    assert (waiting.name, waiting.wanted_name, waiting.status) == (OLD, BAIT, "approved")


def test_registrar_decides_on_the_name_that_was_reviewed(desk: Desk, nora: Actor) -> None:
    about = {"firm_id": nora.firm_id, "name": "Muffe Nord AS"}
    desk.ask(UpdateFirm(name="Muffe Nord AS"), nora)
    assert isinstance(desk.refused(ApproveFirmName(**about), nora), RoleMissing)
    desk.ask(UpdateFirm(name=BAIT), nora)
    late = desk.refused(ApproveFirmName(**about), desk.registrar())
    assert isinstance(late, NameNotWaiting), "it has become another meanwhile"

    refusal = RefuseFirmName(firm_id=nora.firm_id, name=BAIT, reason="Det er vårt navn")
    assert desk.ask(refusal, desk.registrar()).wanted_name == ""
    assert desk.ask(GetFirmProfile(), nora).name == OLD
    desk.ask(UpdateFirm(name="Muffe Nord AS"), nora)
    assert desk.ask(ApproveFirmName(**about), desk.registrar()).name == "Muffe Nord AS"
    told = [(t["state"], t["name"], t["wanted"]) for t in desk.told("firm_name_decided")]
    assert told == [("refused", OLD, BAIT), ("approved", "Muffe Nord AS", "Muffe Nord AS")]
    assert desk.told("firm_changed")[-1]["name"] == "Muffe Nord AS"


def test_name_matching_the_registry_needs_no_approval(desk: Desk, nora: Actor) -> None:
    registered(desk, "MUFFE.NO AS")
    assert desk.ask(UpdateFirm(name=BAIT), nora).name == OLD, "and no other"
    assert desk.ask(UpdateFirm(name="Muffe.no AS"), nora).name == "Muffe.no AS"


def test_pending_name_is_applied_when_the_registry_matches(desk: Desk, nora: Actor) -> None:
    desk.ask(UpdateFirm(name="Muffe Nord AS"), nora)
    registered(desk, "MUFFE OG KRAN AS")
    assert desk.ask(GetFirmProfile(), nora).name == OLD, "not while it says another"
    assert desk.told("firm_changed") == []
    registered(desk, "MUFFE NORD AS")
    profile = desk.ask(GetFirmProfile(), nora)
    assert (profile.name, profile.wanted_name) == ("Muffe Nord AS", "")


def test_restoring_the_old_name_cancels_the_request(desk: Desk, nora: Actor) -> None:
    desk.ask(UpdateFirm(name=BAIT), nora)
    assert desk.ask(UpdateFirm(name=OLD), nora).wanted_name == ""


def test_url_is_rejected_as_a_new_name(desk: Desk, nora: Actor) -> None:
    refused = desk.refused(UpdateFirm(name="Bekreft på fjordby-id.no/x"), nora)
    assert [(error.field, error.code) for error in refused.errors] == [("name", "name_link")]


def test_url_is_rejected_as_a_name_unless_it_is_in_the_registry(desk: Desk) -> None:
    bait = registration(firm={"name": "Bekreft på fjordby-id.no/x"})
    refused = desk.refused(bait)
    assert isinstance(refused, InvalidRequest)
    assert [(error.field, error.code) for error in refused.errors] == [("firm.name", "name_link")]
    registered(desk, "RORLEGGER.NO AS")
    assert desk.ask(registration(firm={"name": "rorlegger.no AS"})).registration_id


def test_firm_decision_applies_to_the_version_that_was_reviewed(desk: Desk) -> None:
    desk.registered()
    owner, registrar = desk.actor(desk.log_in()), desk.registrar()
    look = GetFirm(firm_id=owner.firm_id)
    first = desk.ask(look, registrar).edition
    desk.ask(UpdateFirm(name=BAIT), owner)
    second = desk.ask(look, registrar).edition
    registered(desk, "MUFFE OG KRAN AS")
    for old in (first, second):
        approval = ApproveFirm(firm_id=owner.firm_id, edition=old)
        assert isinstance(desk.refused(approval, registrar), FirmProfileChanged)
        refusal = RejectFirm(firm_id=owner.firm_id, edition=old, reason="Ukjent")
        assert isinstance(desk.refused(refusal, registrar), FirmProfileChanged)
    read = desk.ask(look, registrar)
    assert (read.name, read.status) == (BAIT, "waiting")
    approval = ApproveFirm(firm_id=owner.firm_id, edition=read.edition)
    assert desk.ask(approval, registrar).status == "approved"

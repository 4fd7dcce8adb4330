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
from tests.storage.identity.driver import BERGEN, ORGNR, SYSTEM, Driver, registration

OLD, BAIT = "Muffe og Kran AS", "Fjordby vann og avløp"


def registered(driver: Driver, name: str) -> None:
    """Store and apply an Enhetsregisteret response with this firm name."""
    answer = RegistryAnswer(source="enhetsregisteret", found=True, orgnr=ORGNR, name=name)
    with begin(SYSTEM) as work:
        enhetsregisteret.save_answer(work.session, answer, work.now)
        apply_registry_answer(work, answer)


def test_new_name_is_not_used_before_approval(driver: Driver, nora: Actor) -> None:
    profile = driver.request(UpdateFirm(name=BAIT, phone="55 56 78 16"), nora)
    assert (profile.name, profile.wanted_name, profile.phone) == (OLD, BAIT, "+4755567816")
    assert driver.request(FindFirms(q=BAIT, utility=BERGEN)).items == []
    assert {reported["name"] for reported in driver.published("firm_changed")} == {OLD}
    [requested] = driver.recorded("firm_name_asked.v1")
    assert requested["wanted"] == BAIT
    [waiting] = driver.request(ListFirms(status="waiting"), driver.registrar()).items
    assert (waiting.name, waiting.wanted_name, waiting.status) == (OLD, BAIT, "approved")


def test_registrar_decides_on_the_name_that_was_reviewed(driver: Driver, nora: Actor) -> None:
    about = {"firm_id": nora.firm_id, "name": "Muffe Nord AS"}
    driver.request(UpdateFirm(name="Muffe Nord AS"), nora)
    assert isinstance(driver.refused(ApproveFirmName(**about), nora), RoleMissing)
    driver.request(UpdateFirm(name=BAIT), nora)
    late = driver.refused(ApproveFirmName(**about), driver.registrar())
    assert isinstance(late, NameNotWaiting), "it has become another meanwhile"

    refusal = RefuseFirmName(firm_id=nora.firm_id, name=BAIT, reason="Det er vårt navn")
    assert driver.request(refusal, driver.registrar()).wanted_name == ""
    assert driver.request(GetFirmProfile(), nora).name == OLD
    driver.request(UpdateFirm(name="Muffe Nord AS"), nora)
    assert driver.request(ApproveFirmName(**about), driver.registrar()).name == "Muffe Nord AS"
    published = [
        (t["state"], t["name"], t["wanted"]) for t in driver.published("firm_name_decided")
    ]
    assert published == [("refused", OLD, BAIT), ("approved", "Muffe Nord AS", "Muffe Nord AS")]
    assert driver.published("firm_changed")[-1]["name"] == "Muffe Nord AS"


def test_name_matching_the_registry_needs_no_approval(driver: Driver, nora: Actor) -> None:
    registered(driver, "MUFFE.NO AS")
    assert driver.request(UpdateFirm(name=BAIT), nora).name == OLD, "and no other"
    assert driver.request(UpdateFirm(name="Muffe.no AS"), nora).name == "Muffe.no AS"


def test_pending_name_is_applied_when_the_registry_matches(driver: Driver, nora: Actor) -> None:
    driver.request(UpdateFirm(name="Muffe Nord AS"), nora)
    registered(driver, "MUFFE OG KRAN AS")
    assert driver.request(GetFirmProfile(), nora).name == OLD, "not while it says another"
    assert driver.published("firm_changed") == []
    registered(driver, "MUFFE NORD AS")
    profile = driver.request(GetFirmProfile(), nora)
    assert (profile.name, profile.wanted_name) == ("Muffe Nord AS", "")


def test_restoring_the_old_name_cancels_the_request(driver: Driver, nora: Actor) -> None:
    driver.request(UpdateFirm(name=BAIT), nora)
    assert driver.request(UpdateFirm(name=OLD), nora).wanted_name == ""


def test_url_is_rejected_as_a_new_name(driver: Driver, nora: Actor) -> None:
    refused = driver.refused(UpdateFirm(name="Bekreft på fjordby-id.no/x"), nora)
    assert [(error.field, error.code) for error in refused.errors] == [("name", "name_link")]


def test_url_is_rejected_as_a_name_unless_it_is_in_the_registry(driver: Driver) -> None:
    bait = registration(firm={"name": "Bekreft på fjordby-id.no/x"})
    refused = driver.refused(bait)
    assert isinstance(refused, InvalidRequest)
    assert [(error.field, error.code) for error in refused.errors] == [("firm.name", "name_link")]
    registered(driver, "RORLEGGER.NO AS")
    assert driver.request(registration(firm={"name": "rorlegger.no AS"})).registration_id


def test_firm_decision_applies_to_the_version_that_was_reviewed(driver: Driver) -> None:
    driver.registered()
    owner, registrar = driver.actor(driver.log_in()), driver.registrar()
    look = GetFirm(firm_id=owner.firm_id)
    first = driver.request(look, registrar).edition
    driver.request(UpdateFirm(name=BAIT), owner)
    second = driver.request(look, registrar).edition
    registered(driver, "MUFFE OG KRAN AS")
    for old in (first, second):
        approval = ApproveFirm(firm_id=owner.firm_id, edition=old)
        assert isinstance(driver.refused(approval, registrar), FirmProfileChanged)
        refusal = RejectFirm(firm_id=owner.firm_id, edition=old, reason="Ukjent")
        assert isinstance(driver.refused(refusal, registrar), FirmProfileChanged)
    read = driver.request(look, registrar)
    assert (read.name, read.status) == (BAIT, "waiting")
    approval = ApproveFirm(firm_id=owner.firm_id, edition=read.edition)
    assert driver.request(approval, registrar).status == "approved"

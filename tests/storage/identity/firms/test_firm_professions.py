"""A new profession needs approval, because it gives the firm access to more case types."""

from __future__ import annotations

from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import ProfessionsNotWaiting
from services.identity.contract.operations.firm_profile import UpdateFirm
from services.identity.contract.operations.firms import (
    ApproveFirmProfessions,
    ListFirms,
    RefuseFirmProfessions,
)
from tests.storage.identity.driver import Driver

HAD, WANTED = ["rorlegger"], ["landmaler", "rorlegger"]


def test_new_profession_grants_nothing_before_approval(driver: Driver, nora: Actor) -> None:
    profile = driver.request(UpdateFirm(professions=[*reversed(WANTED)], phone="55567816"), nora)
    assert (profile.professions, profile.phone) == (HAD, "+4755567816")
    assert {*driver.published("firm_changed")[-1]["professions"]} == {*HAD}
    assert driver.actor(driver.log_in()).professions == {*HAD}
    registrar = driver.registrar()
    [waiting] = driver.request(ListFirms(status="waiting"), registrar).items
    assert [each.code for each in waiting.wanted_trades] == WANTED
    [requested] = driver.recorded("firm_professions_asked.v1")
    assert [each["code"] for each in requested["wanted"]] == WANTED

    about = {"firm_id": nora.firm_id, "professions": WANTED}
    assert isinstance(driver.refused(ApproveFirmProfessions(**about), nora), RoleMissing)
    driver.request(RefuseFirmProfessions(**about, reason="Dere må vise fagbrev"), registrar)
    assert isinstance(
        driver.refused(ApproveFirmProfessions(**about), registrar), ProfessionsNotWaiting
    )
    driver.request(UpdateFirm(professions=WANTED), nora)
    assert driver.request(ApproveFirmProfessions(**about), registrar).professions == WANTED
    assert driver.published("firm_changed")[-1]["professions"] == WANTED
    assert [t["state"] for t in driver.published("firm_professions_decided")] == [
        "refused",
        "approved",
    ]


def test_removing_a_profession_is_immediate_and_cancels_the_request(
    driver: Driver, nora: Actor
) -> None:
    driver.request(UpdateFirm(professions=WANTED), nora)
    assert driver.request(UpdateFirm(professions=HAD), nora).wanted_trades == []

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
from tests.storage.identity.desk import Desk

HAD, WANTED = ["rorlegger"], ["landmaler", "rorlegger"]


def test_new_profession_grants_nothing_before_approval(desk: Desk, nora: Actor) -> None:
    profile = desk.ask(UpdateFirm(professions=[*reversed(WANTED)], phone="55567816"), nora)
    assert (profile.professions, profile.phone) == (HAD, "+4755567816")
    assert {*desk.told("firm_changed")[-1]["professions"]} == {*HAD}
    assert desk.actor(desk.log_in()).professions == {*HAD}
    registrar = desk.registrar()
    [waiting] = desk.ask(ListFirms(status="waiting"), registrar).items
    assert [each.code for each in waiting.wanted_trades] == WANTED
    [asked] = desk.recorded("firm_professions_asked.v1")
    assert [each["code"] for each in asked["wanted"]] == WANTED

    about = {"firm_id": nora.firm_id, "professions": WANTED}
    assert isinstance(desk.refused(ApproveFirmProfessions(**about), nora), RoleMissing)
    desk.ask(RefuseFirmProfessions(**about, reason="Dere må vise fagbrev"), registrar)
    assert isinstance(
        desk.refused(ApproveFirmProfessions(**about), registrar), ProfessionsNotWaiting
    )
    desk.ask(UpdateFirm(professions=WANTED), nora)
    assert desk.ask(ApproveFirmProfessions(**about), registrar).professions == WANTED
    assert desk.told("firm_changed")[-1]["professions"] == WANTED
    assert [t["state"] for t in desk.told("firm_professions_decided")] == ["refused", "approved"]


def test_removing_a_profession_is_immediate_and_cancels_the_request(
    desk: Desk, nora: Actor
) -> None:
    desk.ask(UpdateFirm(professions=WANTED), nora)
    assert desk.ask(UpdateFirm(professions=HAD), nora).wanted_trades == []

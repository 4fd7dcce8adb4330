"""Professions and qualification types are defined in a catalogue file."""

from __future__ import annotations

import pytest

from services.chassis.messages import Actor, InvalidRequest
from services.identity.catalogue import trades
from services.identity.contract.operations.firm_profile import UpdateFirm
from services.identity.contract.operations.firms import GetFirm
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.operations.utilities import DescribeUtility
from tests.storage.identity.driver import BERGEN, Driver, registration
from tests.storage.identity.utilities.test_set_up import BOSS


def test_catalogue_is_public_and_has_titles_in_three_languages(driver: Driver) -> None:
    listed = driver.request(ListTrades())
    codes = [profession.code for profession in listed.professions]
    assert codes[:3] == ["rorlegger", "entreprenor", "konsulent"]
    assert {"bronnborer", "landmaler", "utskillerleverandor"} <= set(codes)
    assert {kind.code for kind in listed.qualifications} >= {"adk1", "sentral_godkjenning"}
    titles = [word.title for word in listed.professions]
    titles += [word.title for word in listed.qualifications]
    assert all(set(title) == {"nb", "nn", "en"} and all(title.values()) for title in titles)


def test_a_profession_added_to_the_file_can_be_registered(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    refused = driver.refused(registration(professions=["dykker"]))
    assert isinstance(refused, InvalidRequest)
    assert [(error.field, error.code) for error in refused.errors] == [
        ("professions", "literal_error")
    ]
    read = trades._read
    diver = {"dykker": {"nb": "Dykker", "nn": "Dykkar", "en": "Diver"}}
    monkeypatch.setattr(
        trades, "_read", lambda name: read(name) | (diver if name == "professions" else {})
    )
    trades.trades.cache_clear()
    try:
        driver.registered(professions=["dykker"])
        [reported] = driver.published("firm_registered")
        assert reported["professions"] == ["dykker"]
        view = driver.request(GetFirm(firm_id=reported["firm_id"]), driver.registrar())
        assert [word.title["nn"] for word in view.trades] == ["Dykkar"]
    finally:
        monkeypatch.undo()
        trades.trades.cache_clear()


def test_profession_removed_from_the_file_is_shown_by_its_code() -> None:
    [word] = trades.with_titles(["tankvogn"])
    assert word.title["nb"] == "tankvogn"


def test_a_utility_works_with_the_professions_it_has_chosen(driver: Driver, nora: Actor) -> None:
    driver.request(DescribeUtility(professions=["entreprenor"]), BOSS)
    listed = driver.request(ListTrades(utility=BERGEN)).professions
    assert [each.code for each in listed if each.offered] == ["entreprenor"]
    assert driver.published("utility_configured")[-1]["professions"] == ["entreprenor"]
    assert isinstance(driver.refused(registration(professions=["rorlegger"])), InvalidRequest)
    kept = driver.request(UpdateFirm(professions=["rorlegger"]), nora)
    assert kept.professions == ["rorlegger"]
    assert isinstance(driver.refused(UpdateFirm(professions=["landmaler"]), nora), InvalidRequest)
    assert isinstance(driver.refused(DescribeUtility(professions=["dykker"]), BOSS), InvalidRequest)

"""The Enhetsregisteret client: one firm's bad response blocks no other; Retry-After is obeyed."""

from __future__ import annotations

import time

import pytest

from services.chassis import clock
from services.identity.firms.sweeps import look_up_waiting
from services.identity.settings import identity_settings
from services.identity.store.enhetsregisteret import look_up
from tests.storage.identity.driver import ORGNR, OTHER_ORGNR, Driver
from tests.storage.identity.firms.test_finding_firms import _Register, register
from tests.unit.sandbox.outside import Sandbox

__all__ = ["register"]


@pytest.fixture
def sandbox(driver: Driver, outside: Sandbox) -> Sandbox:
    driver.monkeypatch.setenv("REGISTRY_URL", f"{outside.url}/enhetsregisteret/api")
    identity_settings.cache_clear()
    outside.fault("all", "none")
    return outside


@pytest.mark.parametrize("odd", [(400, {}), (200, {}), (200, [])], ids=str)
def test_an_odd_response_for_one_firm_blocks_no_other(
    driver: Driver, register: _Register, odd: tuple[int, object]
) -> None:
    driver.monkeypatch.setitem(register.others, f"enheter/{ORGNR}", odd)
    for orgnr in (ORGNR, OTHER_ORGNR):
        driver.firm(orgnr, status="waiting")
    assert sum(look_up_waiting() for _ in range(4)) == 1
    assert (driver.count("registry_entry"), register.asked) == (1, 2)
    assert look_up(ORGNR).source == "unavailable"
    assert look_up(OTHER_ORGNR).found


@pytest.mark.usefixtures("sandbox")
def test_a_municipal_enterprise_is_not_a_branch_of_its_municipality() -> None:
    """A main unit in the public sector also has `overordnetEnhet`."""
    enterprise, branch = look_up("314036573"), look_up("219136226")
    assert (enterprise.name, enterprise.main_orgnr) == ("ØVINGSVANN KF", "")
    assert (branch.main_orgnr, branch.main_name) == (ORGNR, "TRESTIEN RØR AS")


def test_retry_after_is_obeyed(sandbox: Sandbox, monkeypatch: pytest.MonkeyPatch) -> None:
    now = time.monotonic()
    monkeypatch.setattr(clock, "monotonic", lambda: now)
    monkeypatch.setattr("deploy.sandbox.registry.RETRY_AFTER", "60")
    sandbox.fault("registry", "429")
    look_up(ORGNR)
    sandbox.fault("registry", "none")
    now += 30
    assert look_up(ORGNR).source == "unavailable"
    now += 31
    assert look_up(ORGNR).found

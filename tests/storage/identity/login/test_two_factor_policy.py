"""The published two-factor start date and explanation. Neither affects enforcement."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta

import pytest
from sqlalchemy import func, select

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import ExplanationMissing, LoginExpired
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.utilities import (
    ConfigureUtility,
    ListUtilities,
    SetTwoFactorPolicy,
)
from services.identity.contract.types.utilities import TwoFactorPolicy
from services.identity.login.model.sessions import LoginSession
from tests.architecture.checks.sources import files
from tests.storage.identity.driver import BERGEN, NORA, SYSTEM, TRAINING, Driver

ADMINISTRATOR = Actor(
    audience="operator", user_id="siri", utility=BERGEN, roles=frozenset({"administrator"})
)
WHY = {"nb": "Et passord holder ikke.", "nn": "Eit passord held ikkje.", "en": "It is not enough."}
DAYS: dict[str, Callable[[], datetime | None]] = {
    "none": lambda: None,
    "ahead": lambda: clock.now() + timedelta(days=90),
    "now": clock.now,
    "passed": lambda: clock.now() - timedelta(days=900),
}


def public_policy(driver: Driver, utility: str = BERGEN) -> TwoFactorPolicy:
    """Return the utility's public two-factor policy."""
    views = {view.utility: view for view in driver.request(ListUtilities()).items}
    return views[utility].two_factor


def sessions() -> int:
    """Return the number of login sessions."""
    with begin(SYSTEM) as work:
        return int(work.session.scalar(select(func.count()).select_from(LoginSession)) or 0)


def test_administrator_sets_the_date_and_explanation_publicly(driver: Driver) -> None:
    since = clock.now() + timedelta(days=30)
    before = public_policy(driver, TRAINING)
    answer = driver.request(SetTwoFactorPolicy(since=since, why=WHY), ADMINISTRATOR)
    assert answer == public_policy(driver) == TwoFactorPolicy(since=since, why=WHY)
    assert public_policy(driver, TRAINING) == before, "each utility its own"
    assert driver.published("utility_configured")[-1]["utility_id"] == BERGEN
    [entry] = driver.recorded("two_factor_policy_set")
    assert (entry["before"]["why"], entry["now"]["why"]) == ({}, WHY)


def test_configuration_file_does_not_overwrite_the_policy(driver: Driver) -> None:
    driver.request(SetTwoFactorPolicy(why=WHY), ADMINISTRATOR)
    [view] = [each for each in driver.request(ListUtilities()).items if each.utility == BERGEN]
    as_filed = view.model_copy(update={"two_factor": TwoFactorPolicy(), "short_name": "BV"})
    kept = driver.request(ConfigureUtility(view=as_filed), SYSTEM)
    assert (kept.short_name, kept.two_factor.why) == ("BV", WHY)
    assert public_policy(driver).why == WHY
    driver.request(SetTwoFactorPolicy(why={}), ADMINISTRATOR)
    assert public_policy(driver) == TwoFactorPolicy(), "the portal's own words again"


def test_policy_requires_bokmal_text_and_the_administrator_role(driver: Driver) -> None:
    assert isinstance(
        driver.refused(SetTwoFactorPolicy(why={"nn": WHY["nn"]}), ADMINISTRATOR), ExplanationMissing
    )
    for role in ("editor", "firm_registrar", "auditor"):
        other = ADMINISTRATOR.model_copy(update={"roles": frozenset({role})})
        assert isinstance(driver.refused(SetTwoFactorPolicy(why=WHY), other), RoleMissing)
    firm = Actor(audience="contractor", utility=BERGEN, roles=frozenset({"administrator"}))
    assert isinstance(driver.refused(SetTwoFactorPolicy(why=WHY), firm), RoleMissing)
    assert public_policy(driver) == TwoFactorPolicy()
    assert driver.recorded("two_factor_policy_set") == []


@pytest.mark.parametrize("day", DAYS)
def test_second_factor_is_required_whatever_the_start_date(driver: Driver, day: str) -> None:
    driver.request(SetTwoFactorPolicy(since=DAYS[day](), why=WHY), ADMINISTRATOR)
    driver.firm()
    driver.person()
    driver.person("ny@muffe.example", mobile=None, name="Ny Muffe")
    known = driver.begin_login(NORA)
    assert (known.next, known.methods) == ("factor", ["sms"])
    unknown = driver.begin_login("ny@muffe.example")
    assert (unknown.next, unknown.methods) == ("enrol_mobile", [])
    guess = CompleteFactor(attempt=unknown.attempt, method="sms", code="123456")
    assert isinstance(driver.refused(guess), LoginExpired)
    assert sessions() == 0
    driver.request(CompleteFactor(attempt=known.attempt, method="sms", code=driver.code()))
    assert sessions() == 1


def test_login_code_does_not_read_the_start_date() -> None:
    readers = {
        source.path
        for source in files("services/identity", ".py")
        if "two_factor" in source.text and "/migrations/" not in source.path
    }
    assert readers == {
        "services/identity/contract/types/utilities.py",
        "services/identity/model/firms.py",
        "services/identity/utilities/operations.py",
        "services/identity/people/views.py",
        "services/identity/restores/access.py",  # only carries the choice over
    }

"""Per-utility inactivity periods. A member of several utilities gets the longest."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest
from pydantic import ValidationError

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.identity.accounts.sweeps import deactivate_inactive
from services.identity.contract.errors import LinkExpired
from services.identity.contract.operations.passwords import AskPasswordReset, ResetPassword
from services.identity.contract.operations.utilities import (
    GetInactivityTimes,
    SetInactivityTimes,
)
from services.identity.contract.types.utilities import InactivityTimes
from services.identity.login.sweeps import send_reset_links
from services.identity.settings import default_inactivity
from tests.storage.identity.driver import BERGEN, NORA, OTHER_ORGNR, SYSTEM, TRAINING, Driver

DAY = 86400
PER = "per@kum.example"
SHORT = InactivityTimes(warn_days=100, rest_days=20, erase_days=40)


def administrator(utility: str = BERGEN) -> Actor:
    roles = frozenset({"administrator"})
    return Actor(audience="operator", user_id="siri", utility=utility, roles=roles)


def chosen(driver: Driver, utility: str, times: InactivityTimes = SHORT) -> InactivityTimes:
    """Set the utility's inactivity periods and return them from the response."""
    answer = driver.request(SetInactivityTimes(**times.model_dump()), administrator(utility))
    return InactivityTimes(**answer.model_dump(exclude={"version"}))


def current_times(driver: Driver, utility: str = BERGEN) -> InactivityTimes:
    answer = driver.request(GetInactivityTimes(), administrator(utility))
    return InactivityTimes(**answer.model_dump(exclude={"version"}))


def sweep() -> int:
    with begin(SYSTEM) as work:
        return deactivate_inactive(work)


@pytest.fixture
def both(driver: Driver) -> Driver:
    """Nora belongs to one utility; Per belongs to the same utility and to a second one."""
    driver.firm()
    driver.person(firm_roles=("applicant",))
    driver.firm(OTHER_ORGNR, utility=TRAINING, firm={"name": "Kumlokket AS"})
    per = {"mobile": "+4799900005", "name": "Per Kum", "firm_roles": ("applicant",)}
    driver.person(PER, **per)
    driver.person(PER, **per, orgnr=OTHER_ORGNR, utility=TRAINING)
    return driver


def test_administrator_sets_inactivity_periods_and_staff_read_them(driver: Driver) -> None:
    usual = default_inactivity()
    assert current_times(driver) == usual
    assert chosen(driver, BERGEN) == SHORT == current_times(driver)
    assert current_times(driver, TRAINING) == usual
    [entry] = driver.recorded("inactivity_times_set")
    assert (entry["before"], entry["now"]) == (None, SHORT.model_dump())


def test_only_administrators_set_periods_and_cannot_disable_them(driver: Driver) -> None:
    editor = administrator().model_copy(update={"roles": frozenset({"editor"})})
    refused = driver.refused(SetInactivityTimes(**SHORT.model_dump()), editor)
    assert isinstance(refused, RoleMissing)
    for name, days in (("warn_days", 89), ("rest_days", 13), ("erase_days", 29)):
        for wrong in (days, 0, 99_999):
            with pytest.raises(ValidationError):
                SetInactivityTimes(**{**SHORT.model_dump(), name: wrong})
    assert current_times(driver) == default_inactivity()


def test_utility_periods_apply_from_warning_to_erasure(both: Driver) -> None:
    chosen(both, BERGEN)
    chosen(both, TRAINING)
    both.later(100 * DAY - 60)
    assert sweep() == 0
    both.later(120)
    assert sweep() == 2
    both.later(20 * DAY - 120)
    assert sweep() == 0
    both.request(AskPasswordReset(email=NORA, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        send_reset_links(work)
    both.later(240)
    assert sweep() == 2
    late = ResetPassword(token=both.link(), password="kumlokk-og-rist-88")
    assert isinstance(both.refused(late), LinkExpired), "a link from before it came to rest"
    assert both.published("person_changed")[-1]["active"] is False
    both.later(40 * DAY + 60)
    assert sweep() == 2
    assert len(both.published("person_erased")) == 2


def test_member_of_several_utilities_gets_the_longest_period(both: Driver) -> None:
    chosen(both, BERGEN)
    both.later(101 * DAY)
    before = clock.now()
    assert sweep() == 1, "Per has a place where nothing shorter was chosen"
    [warned] = both.published("inactivity_warned")
    assert warned["email"] == NORA
    assert before <= datetime.fromisoformat(warned["rests_at"]) - timedelta(days=20) <= clock.now()
    longer = SHORT.model_copy(update={"warn_days": 200, "rest_days": 60})
    chosen(both, TRAINING, longer)
    both.later(100 * DAY)
    assert sweep() == 2, "Nora rests, Per is warned"
    assert both.published("inactivity_warned")[-1]["email"] == PER
    both.later(39 * DAY)
    assert sweep() == 0, "sixty days from the warning, not twenty"

"""What a utility's privacy and accessibility pages name."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from services.chassis.messages import Overtaken, RoleMissing
from services.identity.contract.operations.utilities import GetLegalNotices, SetLegalNotices
from tests.storage.identity.driver import BERGEN, TRAINING, Driver
from tests.storage.identity.login.test_remembered_devices import administrator


def test_notices_are_public_and_belong_to_one_utility(driver: Driver) -> None:
    seen = driver.request(GetLegalNotices(utility=BERGEN)).version
    processors = [{"name": "Drift AS", "purpose": "Drift"}]
    notices = SetLegalNotices(controller="Bergen kommune", processors=processors, seen=seen)
    caseworker = administrator().model_copy(update={"roles": frozenset({"caseworker"})})
    with pytest.raises(RoleMissing):
        driver.request(notices, caseworker)
    driver.request(notices, administrator())

    shown = driver.request(GetLegalNotices(utility=BERGEN))
    assert (shown.controller, shown.processors[0].name) == ("Bergen kommune", "Drift AS")
    assert driver.request(GetLegalNotices(utility=TRAINING)).controller == ""
    with pytest.raises(Overtaken):
        driver.request(SetLegalNotices(seen=seen), administrator())


@pytest.mark.parametrize(
    "wrong", [{"accessibility_url": "javascript:alert(1)"}, {"officer_email": "ombud"}]
)
def test_a_link_must_be_a_web_or_mail_address(wrong: dict[str, str]) -> None:
    with pytest.raises(ValidationError):
        SetLegalNotices(**wrong)

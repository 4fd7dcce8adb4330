"""What a utility's privacy and accessibility pages name."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from services.chassis.messages import Overtaken, RoleMissing
from services.identity.contract.operations.utilities import GetLegalNotices, SetLegalNotices
from tests.storage.identity.desk import BERGEN, TRAINING, Desk
from tests.storage.identity.login.test_remembered_devices import administrator


def test_notices_are_public_and_belong_to_one_utility(desk: Desk) -> None:
    seen = desk.ask(GetLegalNotices(utility=BERGEN)).version
    processors = [{"name": "Drift AS", "purpose": "Drift"}]
    notices = SetLegalNotices(controller="Bergen kommune", processors=processors, seen=seen)
    caseworker = administrator().model_copy(update={"roles": frozenset({"caseworker"})})
    with pytest.raises(RoleMissing):
        desk.ask(notices, caseworker)
    desk.ask(notices, administrator())

    shown = desk.ask(GetLegalNotices(utility=BERGEN))
    assert (shown.controller, shown.processors[0].name) == ("Bergen kommune", "Drift AS")
    assert desk.ask(GetLegalNotices(utility=TRAINING)).controller == ""
    with pytest.raises(Overtaken):
        desk.ask(SetLegalNotices(seen=seen), administrator())


@pytest.mark.parametrize(
    "wrong", [{"accessibility_url": "javascript:alert(1)"}, {"officer_email": "ombud"}]
)
def test_a_link_must_be_a_web_or_mail_address(wrong: dict[str, str]) -> None:
    with pytest.raises(ValidationError):
        SetLegalNotices(**wrong)

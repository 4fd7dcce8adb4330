"""What an owner learns when staff close approved work. See docs/owners.md."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.owners import SendOwnerLink
from tests.storage.lives.test_meter_reopening import accepted, close


@pytest.mark.parametrize("is_notice", [True, False])
def test_the_owner_is_told_that_a_case_is_closed_before_completion(life, is_notice):
    if not is_notice:
        life.approve()
    case = accepted(life, fitted_on=None) if is_notice else life.case
    life.others.call(SendOwnerLink(case_id=case.case_id, email="eier@liv.example"))
    close(life, case)

    assert "eiendommen din er avsluttet" in str(life.town.mail_to("eier@liv.example"))
    page = life.town.shown(f"/eier/{life.links(case.case_id)[-1]}", "owner")
    assert "Saken er avsluttet" in page

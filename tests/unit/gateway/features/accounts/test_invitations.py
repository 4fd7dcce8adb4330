"""Accepting an invitation over the API."""

from __future__ import annotations

import pytest

from services.identity.contract.operations.invitations import AcceptInvitation
from services.identity.contract.types.invitations import Joined

pytestmark = pytest.mark.anyio


async def test_a_name_starts_a_new_account_which_needs_a_password(as_firm, bus):
    bus.answer(
        AcceptInvitation,
        Joined(portal="contractor", place="Rør AS", firm_id="f", utility="fjordby"),
    )
    assert (await as_firm.post("/api/v1/invitations/x", json={})).status_code == 200
    problem = (await as_firm.post("/api/v1/invitations/x", json={"name": "Ola Rør"})).json()
    assert {each["field"]: each["code"] for each in problem["errors"]} == {
        "password": "missing",
    }

"""An owner's page while the case is shielded."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.owners import GetOwnerPage
from services.cases.contract.types.owners import OwnerPage
from services.chassis import clock
from services.documents.contract.operations.journal import GetShieldedParts, ShieldedParts
from tests.unit.gateway.cases import WORDS

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize("is_shielded", [True, False])
async def test_an_undecided_case_hides_the_reason_for_an_objection(client, bus, is_shielded):
    answer = {
        "kind": "objected",
        "at": clock.now(),
        "recipient": "Pia",
        "firm": "Rør AS",
        "reason": "Er syk",
    }
    bus.answer(
        GetOwnerPage,
        OwnerPage(
            case_id="c1",
            number="2026/1",
            type_title=WORDS,
            summary=WORDS,
            place="Kaien 2",
            firm="Rør AS",
            fee=None,
            status="received",
            noted=False,
            state="objected",
            may_answer=False,
            decision=None,
            answer=answer,
        ),
    )
    bus.answer(GetShieldedParts, ShieldedParts(anything=is_shielded, decision=is_shielded))
    page = await client.get("/eier/hemmelig")
    assert (page.status_code, "Er syk" in page.text) == (200, not is_shielded)

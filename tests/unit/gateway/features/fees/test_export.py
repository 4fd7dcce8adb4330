"""The invoice basis as CSV: every page, safe text, and credits that are numbers."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest
from httpx import AsyncClient

from services.cases.contract.operations.fees import GetInvoiceBasis
from services.cases.contract.types.fees import InvoiceBasis, InvoiceLine
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.people import SIGRID, by_cookie

DAY = date(2026, 9, 7)
CHARGE = InvoiceLine(
    line_id="a1",
    date=DAY,
    kind="wasted_trip",
    item="wasted_trip",
    title={"nb": "Bomtur"},
    case_id="c1",
    case_number="VA-1",
    order_number="B-1",
    firm_name="Rør; Sønn",
    firm_orgnr="311153056",
    client="=1+1",
    property="Storgata 14",
    own_reference="-4471",
    amount_ore=100_005,
    vat_percent=0,
    vat_ore=0,
    total_ore=100_005,
    credits=None,
    reason="",
    credited_by="a2",
)


@pytest.mark.anyio
async def test_the_file_has_every_page(staff_client: AsyncClient, bus: Bus) -> None:
    negated = {"amount_ore": -100_005, "total_ore": -100_005, "kind": "credit"}
    credit = CHARGE.model_copy(update={**negated, "line_id": "a2", "credits": "a1", "reason": "@x"})
    period: dict[str, Any] = {"since": DAY, "until": DAY, "amount_ore": 0, "vat_ore": 0}
    pages = {
        "": InvoiceBasis(items=[CHARGE], next="more", **period),
        "more": InvoiceBasis(items=[credit], **period),
    }
    bus.open_session(
        "staff", SIGRID.model_copy(update={"roles": frozenset({"auditor"})}), "operator"
    )
    bus.answer(GetInvoiceBasis, lambda asked: pages[asked.cursor])
    file = await staff_client.get("/api/v1/operator/invoice-basis.csv", headers=by_cookie("staff"))
    job = "wasted_trip;Bomtur;VA-1;B-1;\"Rør; Sønn\";311153056;'=1+1;Storgata 14;'-4471"
    assert file.text.splitlines()[1:] == [
        f"a1;2026-09-07;wasted_trip;{job};;;1000,05;0;0,00;1000,05;;",
        f"a2;2026-09-07;credit;{job};a1;'@x;-1000,05;0;0,00;-1000,05;;",
    ]

"""The public firm search page ("Finn foretaket")."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.ui.forms import FAILURES, problem_for, validate
from gateway.ui.page import page
from gateway.ui.routes import contractor_pages
from services.identity.contract.operations.firms import FindFirms
from services.identity.contract.types.firms import FirmHits

router = contractor_pages()
NATIONAL_ID_DIGITS = 11


@router.get("/finn-firma")
async def find_firm(
    request: Request, caller: Public, q: Annotated[str, Query(max_length=100)] = ""
) -> Response:
    """List matching firms with login links, or offer registration if there are none."""
    hits: FirmHits | None = None
    problem = None
    private = is_national_id(q)
    if q.strip() and not private:
        try:
            gateway_of(request).rates.searches.count(caller.address)
            requested = {"q": q.strip(), "utility": caller.utility, "caller": caller.origin}
            hits = await caller.call(validate(FindFirms, requested))
        except FAILURES as failure:
            problem = problem_for(caller, failure)
    return await page(
        request,
        caller,
        "contractor/find_firm.html",
        problem=problem,
        q="" if private else q,
        private=private,
        hits=hits.items if hits else None,
        utility=caller.utility,
        login_url=gateway_of(request).portals.login_url,
    )


def is_national_id(typed: str) -> bool:
    """Return whether the input looks like a national identity number, which is never shown."""
    compact = "".join(typed.split())
    return compact.isdigit() and len(compact) == NATIONAL_ID_DIGITS

"""The contractor portal's public front page and case type catalogue."""

from __future__ import annotations

from typing import Annotated, get_args
from urllib.parse import quote

from fastapi import Query, Request, Response

from gateway.features.home.front_page import FrontPageCache
from gateway.platform.rpc import RemoteRefusal, or_none
from gateway.platform.session import Caller, Public
from gateway.platform.state import gateway_of
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.catalogue import FindOldForm, GetCaseType, ListCaseTypes
from services.cases.contract.types.catalogue import CaseTypeView
from services.cases.contract.types.enums import Texts, Topic
from services.identity.contract.operations.trades import ListTrades

router = contractor_pages()
TOPICS: tuple[Topic, ...] = get_args(Topic)


@router.get("/")
async def show_front(request: Request, caller: Public) -> Response:
    """Show the front page. It renders even when news or the catalogue is unavailable."""
    front = await gateway_of(request).part(FrontPageCache).get(caller.utility)
    return await page(
        request,
        caller,
        "contractor/front.html",
        holding=front.notices,
        news=front.news,
        seminars=front.seminars,
        types=front.types,
    )


@router.get("/katalog")
async def show_catalogue(
    request: Request, caller: Public, q: Annotated[str, Query(max_length=100)] = ""
) -> Response:
    """List case types by topic, those for the user's professions first, or search them."""
    catalogue = await caller.call(ListCaseTypes(utility=caller.utility, q=q.strip()))
    own = caller.actor.professions
    types = [each for each in catalogue.items if each.is_listed]
    if not q.strip():
        types = sorted(types, key=lambda each: bool(own) and own.isdisjoint(each.professions))
    return await page(
        request,
        caller,
        "contractor/catalogue.html",
        types=types,
        topics=TOPICS,
        q=q.strip(),
        opens_at=catalogue.opens_at,
        work=catalogue.work,
    )


@router.get("/katalog/{code}")
async def show_type(
    request: Request, caller: Public, code: str, utskrift: bool = False
) -> Response:
    """Show a case type's requirements. `utskrift` expands every section for printing."""
    type = await caller.call(GetCaseType(utility=caller.utility, code=code))
    needed = await _qualifications_needed(caller, type) if type.qualifications else []
    return await page(
        request, caller, "contractor/type.html", type=type, printed=utskrift, needed=needed
    )


async def _qualifications_needed(caller: Caller, type: CaseTypeView) -> list[list[Texts]]:
    """Return the titles of required qualifications. Each inner list holds alternatives."""
    trades = await or_none(caller.call(ListTrades()))
    titles = {each.code: each.title for each in trades.qualifications} if trades else {}
    return [
        [titles.get(code, {"nb": code}) for code in ([need] if isinstance(need, str) else need)]
        for need in type.qualifications
    ]


@router.get("/skjema/{old}")
async def follow_old_form(request: Request, caller: Public, old: str) -> Response:
    """Redirect an old form's URL to its case type, or to a search if it is unknown."""
    del request
    try:
        form = await caller.call(FindOldForm(utility=caller.utility, address=old[:200]))
    except RemoteRefusal as refusal:
        if refusal.code != "NoSuchCaseType":
            raise
        return redirect(f"/katalog?q={quote(old[:100].replace('-', ' '))}")
    return redirect(f"/katalog/{form.code}")

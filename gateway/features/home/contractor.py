"""What anybody sees first: the front page, the catalogue of case types, news."""

from __future__ import annotations

from typing import Annotated, get_args
from urllib.parse import quote

from fastapi import Query, Request, Response

from gateway.features.home.front_page import FrontPageCache
from gateway.platform.rpc import RemoteRefusal, or_none
from gateway.platform.session import Caller, Public
from gateway.platform.state import gateway_of
from gateway.ui.page import page, redirect
from gateway.ui.prose import pieces_of
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.catalogue import FindOldForm, GetCaseType, ListCaseTypes
from services.cases.contract.types.catalogue import CaseTypeView
from services.cases.contract.types.enums import Texts, Topic
from services.identity.contract.operations.trades import ListTrades
from services.notify.contract.operations.news import GetNews, ListNews

router = contractor_pages()
TOPICS: tuple[Topic, ...] = get_args(Topic)


@router.get("/")
async def show_front(request: Request, caller: Public) -> Response:
    """What this is, where to begin, what is new; stands although news or catalogue is away."""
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
    """All types by what one wants to do, those for one's own profession first; or a search."""
    catalogue = await caller.call(ListCaseTypes(utility=caller.utility, q=q.strip()))
    own = caller.actor.professions
    types = catalogue.items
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
    """One type: what it asks for, before one begins; all of it open when it is to be printed."""
    type = await caller.call(GetCaseType(utility=caller.utility, code=code))
    needed = await _qualifications_needed(caller, type) if type.qualifications else []
    return await page(
        request, caller, "contractor/type.html", type=type, printed=utskrift, needed=needed
    )


async def _qualifications_needed(caller: Caller, type: CaseTypeView) -> list[list[Texts]]:
    """What the firm must have proven, by name; of an inner list one is enough."""
    trades = await or_none(caller.call(ListTrades()))
    titles = {each.code: each.title for each in trades.qualifications} if trades else {}
    return [
        [titles.get(code, {"nb": code}) for code in ([need] if isinstance(need, str) else need)]
        for need in type.qualifications
    ]


@router.get("/skjema/{old}")
async def follow_old_form(request: Request, caller: Public, old: str) -> Response:
    """The address of a form that used to be; one nobody knows becomes a search for its name."""
    del request
    try:
        form = await caller.call(FindOldForm(utility=caller.utility, address=old[:200]))
    except RemoteRefusal as refusal:
        if refusal.code != "NoSuchCaseType":
            raise
        return redirect(f"/katalog?q={quote(old[:100].replace('-', ' '))}")
    return redirect(f"/katalog/{form.code}")


@router.get("/nyheter")
async def show_news(
    request: Request, caller: Public, cursor: Annotated[str, Query(max_length=200)] = ""
) -> Response:
    """All posts (løypemeldinger), newest first."""
    news = await caller.call(ListNews(utility=caller.utility, cursor=cursor))
    return await page(request, caller, "contractor/news.html", posts=news.items, next=news.next)


@router.get("/nyheter/{slug}")
async def show_post(request: Request, caller: Public, slug: str) -> Response:
    """One post at its lasting address."""
    post = await caller.call(GetNews(utility=caller.utility, slug=slug))
    text = post.body.get(caller.language) or post.body.get("nb", "")
    return await page(request, caller, "contractor/post.html", post=post, pieces=pieces_of(text))

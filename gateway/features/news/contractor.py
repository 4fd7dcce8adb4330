"""Contractor portal pages for reading news and for subscribing to it by email.

Emailed links need a click, because mail scanners open links. A mail client's one-click unsubscribe
posts to the same URL (RFC 8058).
"""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request, Response

from gateway.platform.session import Caller, Public
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page
from gateway.ui.prose import pieces_of
from gateway.ui.routes import contractor_pages
from services.notify.contract.operations.news import GetNews, ListNews
from services.notify.contract.operations.news_readers import AskForNews, ConfirmNews, EndNews

router = contractor_pages()


@router.get("/nyheter")
async def show_news(
    request: Request, caller: Public, cursor: Annotated[str, Query(max_length=400)] = ""
) -> Response:
    """List news articles (løypemeldinger), newest first."""
    news = await caller.call(ListNews(utility=caller.utility, cursor=cursor))
    return await page(request, caller, "contractor/news.html", posts=news.items, next=news.next)


@router.get("/nyheter/{slug}")
async def show_post(request: Request, caller: Public, slug: str) -> Response:
    """Show a news article at its permanent URL."""
    post = await caller.call(GetNews(utility=caller.utility, slug=slug))
    text = post.body.get(caller.language) or post.body.get("nb", "")
    return await page(request, caller, "contractor/post.html", post=post, pieces=pieces_of(text))


@router.post("/nyheter/abonner")
@on_refusal(show_news)
async def request_subscription(request: Request, caller: Public) -> Response:
    """Email a confirmation link for a news subscription."""
    email = (await read_form(request)).text("email")
    requested = {"utility": caller.utility, "email": email, "language": caller.language}
    await submit(request, caller, AskForNews, **requested)
    return await _subscription_page(request, caller, "asked")


@router.get("/nyheter/bekreft/{secret}")
async def show_confirmation(request: Request, caller: Public) -> Response:
    """Ask the recipient to confirm the news subscription."""
    return await _subscription_page(request, caller, "confirm")


@router.post("/nyheter/bekreft/{secret}")
@on_refusal(show_confirmation)
async def confirm(request: Request, caller: Public, secret: str) -> Response:
    """Confirm the news subscription."""
    await submit(request, caller, ConfirmNews, secret=secret)
    return await _subscription_page(request, caller, "confirmed")


@router.get("/nyheter/avslutt/{secret}")
async def show_end(request: Request, caller: Public) -> Response:
    """Ask the recipient to confirm unsubscribing from news."""
    return await _subscription_page(request, caller, "end")


@router.post("/nyheter/avslutt/{secret}")
@on_refusal(show_end)
async def end(request: Request, caller: Public, secret: str) -> Response:
    """End the news subscription."""
    await submit(request, caller, EndNews, secret=secret)
    return await _subscription_page(request, caller, "ended")


async def _subscription_page(request: Request, caller: Caller, what: str) -> Response:
    return await page(request, caller, "contractor/news_by_mail.html", what=what)

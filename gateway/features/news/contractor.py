"""News by mail. A button does it, since mail scanners open links too; a mail program's own button
posts to the same address (RFC 8058).
"""

from __future__ import annotations

from fastapi import Request, Response

from gateway.features.home.contractor import show_news
from gateway.platform.session import Caller, Public
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page
from gateway.ui.routes import contractor_pages
from services.notify.contract.operations.news_readers import AskForNews, ConfirmNews, EndNews

router = contractor_pages()


@router.post("/nyheter/abonner")
@on_refusal(show_news)
async def ask(request: Request, caller: Public) -> Response:
    """A link goes to the address."""
    email = (await read_form(request)).text("email")
    asked = {"utility": caller.utility, "email": email, "language": caller.language}
    await submit(request, caller, AskForNews, **asked)
    return await _said(request, caller, "asked")


@router.get("/nyheter/bekreft/{secret}")
async def show_confirmation(request: Request, caller: Public) -> Response:
    """Do you want news?"""
    return await _said(request, caller, "confirm")


@router.post("/nyheter/bekreft/{secret}")
@on_refusal(show_confirmation)
async def confirm(request: Request, caller: Public, secret: str) -> Response:
    """From now on."""
    await submit(request, caller, ConfirmNews, secret=secret)
    return await _said(request, caller, "confirmed")


@router.get("/nyheter/avslutt/{secret}")
async def show_end(request: Request, caller: Public) -> Response:
    """No more news?"""
    return await _said(request, caller, "end")


@router.post("/nyheter/avslutt/{secret}")
@on_refusal(show_end)
async def end(request: Request, caller: Public, secret: str) -> Response:
    """None from now on."""
    await submit(request, caller, EndNews, secret=secret)
    return await _said(request, caller, "ended")


async def _said(request: Request, caller: Caller, what: str) -> Response:
    return await page(request, caller, "contractor/news_by_mail.html", what=what)

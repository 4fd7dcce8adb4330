"""Pages for subscribing to and unsubscribing from news by email.

Emailed links need a click, because mail scanners open links. A mail client's one-click unsubscribe
posts to the same URL (RFC 8058).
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
    """Email a confirmation link for a news subscription."""
    email = (await read_form(request)).text("email")
    asked = {"utility": caller.utility, "email": email, "language": caller.language}
    await submit(request, caller, AskForNews, **asked)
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

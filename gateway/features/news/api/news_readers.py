"""API routes for subscribing to news by email, confirming and unsubscribing."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from services.notify.contract.operations.news_readers import AskForNews, ConfirmNews, EndNews

router = resource("news", 409, 413)
_ask = from_body(
    AskForNews, fill={"utility": lambda c: c.utility, "language": lambda c: c.language}
)

router.forward("POST", "/news-subscriptions/{secret}/confirm", ConfirmNews, 204)
router.forward("DELETE", "/news-subscriptions/{secret}", EndNews, 204)


@router.post("/news-subscriptions", status_code=202, summary="Subscribe to news by email")
async def ask_for_news(caller: Public, request: Annotated[AskForNews, _ask]) -> Response:
    """Email a confirmation link. The response is the same for every address."""
    await caller.call(request)
    return Response(status_code=202)

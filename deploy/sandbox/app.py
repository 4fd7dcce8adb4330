"""The sandbox's web application: simulated vendor APIs, the control API and HTML pages."""

from pathlib import Path

from fastapi import FastAPI, Request
from fastapi.responses import JSONResponse
from fastapi.staticfiles import StaticFiles

from . import (
    addresses,
    ansattporten,
    api,
    heartbeat,
    mail_replies,
    map_tiles,
    oidc,
    pages,
    registry,
    sveve,
    twilio_account,
    twilio_calls,
    twilio_lookup,
    twilio_messages,
    vonage,
    webhooks,
)
from .guard import Guard
from .twilio_http import Refused
from .world import World

STATIC = Path(__file__).with_name("static")


def build(world: World) -> FastAPI:
    """Build the FastAPI application around the shared sandbox state."""
    app = FastAPI(title="Sandkasse", docs_url=None, redoc_url=None)
    app.state.world = world
    app.add_middleware(Guard, names=world.settings.names)
    app.add_exception_handler(Refused, _refused)
    for part in (twilio_messages, twilio_calls, twilio_lookup, vonage, api, heartbeat, oidc, pages):
        app.include_router(part.router)
    app.include_router(twilio_account.router)
    app.include_router(sveve.router)
    app.include_router(webhooks.router)
    app.include_router(ansattporten.router)
    app.include_router(mail_replies.router)
    app.include_router(registry.routes())
    app.include_router(addresses.routes())
    app.include_router(map_tiles.routes())
    app.mount("/static", StaticFiles(directory=STATIC), name="static")
    app.add_api_route("/healthz", health)
    return app


async def health() -> dict[str, str]:
    """Respond to the liveness check."""
    return {"status": "ok"}


async def _refused(_request: Request, refused: Exception) -> JSONResponse:
    assert isinstance(refused, Refused)  # noqa: S101 - registered for this class only
    return refused.answer()

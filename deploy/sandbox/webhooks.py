"""A receiver for the portal's webhooks, so that a programmer can try them without a server."""

from typing import Any

from fastapi import APIRouter, Request

from . import clock
from .world import TheWorld

router = APIRouter(tags=["Sandbox"])
SIGNED_HEADERS = ("webhook-id", "webhook-timestamp", "webhook-signature")


@router.post("/webhooks/{name}", status_code=204)
async def receive(request: Request, world: TheWorld, name: str) -> None:
    """Store a delivery. Any name is a receiver."""
    world.webhooks.append(
        {
            "receiver": name,
            "at": clock.now(),
            "headers": {each: request.headers.get(each, "") for each in SIGNED_HEADERS},
            "body": (await request.body()).decode(errors="replace"),
        }
    )


@router.get("/webhooks/{name}")
async def deliveries(world: TheWorld, name: str) -> list[dict[str, Any]]:
    """Return a receiver's deliveries, oldest first, each with its body as it was signed."""
    return [each for each in world.webhooks if each["receiver"] == name]

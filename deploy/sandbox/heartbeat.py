"""A simulated dead man's switch that records the portal's emergency heartbeats."""

from typing import Any

from fastapi import APIRouter

from . import clock
from .world import TheWorld

router = APIRouter(tags=["Sandbox"])


@router.get("/hjerteslag")
async def beat(world: TheWorld) -> dict[str, str]:
    """Record a heartbeat from the portal."""
    world.heartbeats += 1
    world.last_heartbeat = clock.now()
    return {"status": "ok"}


@router.get("/api/heartbeats")
async def beats(world: TheWorld) -> dict[str, Any]:
    """Return the number of heartbeats and the time of the last one."""
    last = world.last_heartbeat
    return {"count": world.heartbeats, "last": last.isoformat() if last else None}

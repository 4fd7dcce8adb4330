"""Liveness and readiness of the gateway."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from gateway.features.administration.health import Health, is_healthy, spool_state
from gateway.platform.state import gateway_of
from gateway.ui.site_context import SiteContextCache

router = APIRouter(include_in_schema=False)


@router.get("/healthz")
async def alive(request: Request, domain: str = "") -> JSONResponse:
    """Report that the process is alive.

    With `domain`, return 404 unless a portal is served there. A TLS proxy checks this before it
    requests a certificate.
    """
    if domain and await gateway_of(request).part(SiteContextCache).resolve_host(domain) is None:
        return JSONResponse({"status": "no portal"}, 404)
    return JSONResponse({"status": "alive"})


@router.get("/readyz")
async def ready(request: Request, local: bool = False) -> JSONResponse:
    """Report each dependency's status; 503 if one is down or the gateway is shutting down.

    With `local`, only the spool is checked. A load balancer needs that, because a gateway accepts
    emergencies while the broker or the database is down.
    """
    gateway = gateway_of(request)
    if gateway.draining.is_set():
        parts = {"draining": "yes"}
    elif local:
        parts = {"spool": await spool_state(gateway)}
    else:
        parts = await Health.of(request).parts(gateway)
    return JSONResponse(parts, 200 if is_healthy(parts) else 503)

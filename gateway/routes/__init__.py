"""Registration of all the gateway's routes."""

from __future__ import annotations

from fastapi import FastAPI

from gateway.edge import probes
from gateway.hooks import incoming, twilio, vonage
from gateway.routes import api, contractor, operator, shared


def add_routes(app: FastAPI) -> None:
    """Register the API, the webhooks, the probes and the pages of both portals."""
    hooks = (twilio.router, vonage.router, incoming.router)
    pages = (*contractor.ROUTERS, *operator.ROUTERS, *shared.ROUTERS)
    for router in (*api.ROUTERS, *hooks, probes.router, *pages):
        app.router.routes.extend(router.routes)  # one flat list, for dispatch and OpenAPI

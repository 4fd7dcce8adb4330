"""Registration of all the gateway's routes."""

from __future__ import annotations

from collections.abc import Iterator
from importlib import import_module
from pkgutil import walk_packages

from fastapi import APIRouter, FastAPI

from gateway import features
from gateway.edge import probes
from gateway.hooks import incoming, sveve, twilio, vonage
from gateway.platform.api import problem_types
from gateway.platform.live import api as live
from gateway.ui import assets


def feature_routers() -> Iterator[APIRouter]:
    """Yield the `router` of every module under `gateway/features/` that has one."""
    for found in walk_packages(features.__path__, f"{features.__name__}."):
        if router := getattr(import_module(found.name), "router", None):
            yield router


def add_routes(app: FastAPI) -> None:
    """Register every route. `dispatch.precedence` decides between paths that overlap."""
    common = (live, problem_types, twilio, vonage, sveve, incoming, probes, assets)
    for router in (*feature_routers(), *(module.router for module in common)):
        app.router.routes.extend(router.routes)  # one flat list, for dispatch and OpenAPI

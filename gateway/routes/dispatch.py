"""Fast dispatch of requests to routes, by the first segment of the path."""

from __future__ import annotations

from collections import defaultdict

from fastapi import APIRouter
from starlette.routing import BaseRoute
from starlette.types import Receive, Scope, Send

from gateway.platform.api.router import PREFIX


class SegmentDispatcher:
    """A dispatcher that tries only the routes sharing the request's first path segment.

    FastAPI tries routes in sequence, which with some 800 routes took longer than most handlers.
    """

    def __init__(self, all_routes: APIRouter) -> None:
        self._all_routes = all_routes
        self._no_routes = APIRouter(redirect_slashes=False)
        found: defaultdict[str, list[BaseRoute]] = defaultdict(list)
        for route in sorted(all_routes.routes, key=precedence):
            found[_first_segment(getattr(route, "path", ""))].append(route)
        self._routers = {
            segment: APIRouter(routes=routes, redirect_slashes=False)
            for segment, routes in found.items()
        }

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Dispatch a request by its first path segment. Lifespan events go to the main router."""
        router = self._all_routes
        if scope["type"] != "lifespan":
            router = self._routers.get(_first_segment(scope["path"]), self._no_routes)
        await router.app(scope, receive, send)


def precedence(route: BaseRoute) -> tuple[list[tuple[bool, bool]], bool]:
    """Sort key that makes the order of registration irrelevant.

    `/foretak/import` precedes `/foretak/{id}.pdf` and then `/foretak/{id}`. One portal's page
    precedes a shared page with the same path.
    """
    segments = getattr(route, "path", "").split("/")
    return [("{" in each, each.endswith("}")) for each in segments], not hasattr(route, "portal")


def _first_segment(path: str) -> str:
    """Return a path's first segment, ignoring the `/api/v1` prefix."""
    return path.removeprefix(PREFIX).removeprefix("/").partition("/")[0]

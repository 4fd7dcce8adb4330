"""Enumerate the HTML routes of both portals."""

from __future__ import annotations

from collections.abc import Iterator

from fastapi import FastAPI
from fastapi.routing import APIRoute, iter_route_contexts

from gateway.platform.session.access import access_of
from gateway.routes import add_routes


def pages() -> Iterator[tuple[str, str]]:
    """Yield the portal and path of each GET page; the portal is `both` for shared pages."""
    app = FastAPI(docs_url=None, redoc_url=None, openapi_url=None)
    add_routes(app)
    for context in iter_route_contexts(app.routes):
        route = context.original_route
        if not isinstance(route, APIRoute) or "GET" not in route.methods:
            continue
        if route.endpoint.__module__.startswith(
            ("gateway.features", "gateway.ui")
        ) and not route.path.startswith("/api/"):
            named = [access.portal for access in access_of(route.dependant) if access.portal]
            yield getattr(route, "portal", None) or (named or ["both"])[0], route.path


def served(portal: str) -> set[str]:
    """The routes of one portal's pages."""
    return {route for of, route in pages() if of in {portal, "both"}}

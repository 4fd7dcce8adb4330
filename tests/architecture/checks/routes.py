"""Check which audiences may access each of the gateway's routes."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from fastapi.routing import APIRoute
from starlette.routing import BaseRoute

from gateway.platform.session.access import access_of


@dataclass(frozen=True)
class Endpoint:
    """One method of one route, and the audiences it requires."""

    method: str
    path: str
    audiences: tuple[str, ...]

    @property
    def name(self) -> str:
        """The method and path, as written in public_routes.yaml."""
        return f"{self.method} {self.path}"

    @property
    def open(self) -> bool:
        """Whether anonymous clients have access, explicitly or for lack of a check."""
        return self.audiences in ((), ("public",))


def endpoints(routes: Iterable[BaseRoute], prefix: str = "") -> Iterator[Endpoint]:
    """Yield each method of each route, including those of nested routers."""
    for route in routes:
        included: Any = route
        if hasattr(route, "original_router"):
            deeper = prefix + included.include_context.prefix
            yield from endpoints(included.original_router.routes, deeper)
        else:
            yield from _methods(route, prefix)


def _methods(route: BaseRoute, prefix: str) -> Iterator[Endpoint]:
    requested = access_of(route.dependant) if isinstance(route, APIRoute) else []
    audiences = tuple(access.audience for access in requested)
    for method in sorted(getattr(route, "methods", None) or {"ANY"}):
        yield Endpoint(method, prefix + str(getattr(route, "path", route)), audiences)


def unguarded_routes(routes: Iterable[BaseRoute], public: Collection[str]) -> list[str]:
    """Report unlisted public routes, and routes that declare more than one audience."""
    found = []
    for endpoint in endpoints(routes):
        if len(endpoint.audiences) > 1:
            found.append(f"{endpoint.name}: names {len(endpoint.audiences)} audiences")
        elif endpoint.open and endpoint.name not in public:
            found.append(f"{endpoint.name}: open to anybody and not listed")
    return found


def stale(routes: Iterable[BaseRoute], public: Collection[str]) -> list[str]:
    """Report listed routes that no longer exist or are no longer public."""
    still = {endpoint.name for endpoint in endpoints(routes) if endpoint.open}
    return sorted(f"{name}: listed, not an open route" for name in {*public} - still)

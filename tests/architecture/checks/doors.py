"""Check which audiences may access each of the gateway's routes."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from fastapi.routing import APIRoute
from starlette.routing import BaseRoute

from gateway.platform.session.access import access_of


@dataclass(frozen=True)
class Door:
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


def doors(routes: Iterable[BaseRoute], prefix: str = "") -> Iterator[Door]:
    """Yield each method of each route, including those of nested routers."""
    for route in routes:
        included: Any = route
        if hasattr(route, "original_router"):
            deeper = prefix + included.include_context.prefix
            yield from doors(included.original_router.routes, deeper)
        else:
            yield from _methods(route, prefix)


def _methods(route: BaseRoute, prefix: str) -> Iterator[Door]:
    asked = access_of(route.dependant) if isinstance(route, APIRoute) else []
    audiences = tuple(access.audience for access in asked)
    for method in sorted(getattr(route, "methods", None) or {"ANY"}):
        yield Door(method, prefix + str(getattr(route, "path", route)), audiences)


def open_doors(routes: Iterable[BaseRoute], public: Collection[str]) -> list[str]:
    """Report unlisted public routes, and routes that declare more than one audience."""
    found = []
    for door in doors(routes):
        if len(door.audiences) > 1:
            found.append(f"{door.name}: names {len(door.audiences)} audiences")
        elif door.open and door.name not in public:
            found.append(f"{door.name}: open to anybody and not listed")
    return found


def stale(routes: Iterable[BaseRoute], public: Collection[str]) -> list[str]:
    """Report listed routes that no longer exist or are no longer public."""
    still = {door.name for door in doors(routes) if door.open}
    return sorted(f"{name}: listed, not an open route" for name in {*public} - still)

"""Every authenticated route has an access rule in matrix.yaml."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from fastapi import APIRouter, FastAPI
from fastapi.routing import APIRoute, iter_route_contexts

from gateway.platform.session.access import Public, SignedIn, access_of
from gateway.routes import add_routes
from tests.architecture.verdict import none_of
from tests.proofs.authorization import rules as matrix
from tests.support.scopes import SCOPE_OF

WHAT_TO_DO = "not classified; put it under a rule of tests/proofs/authorization/matrix.yaml"


def guarded(app: FastAPI) -> Iterator[str]:
    """Yield `portal METHOD path` for every route that requires a session."""
    for context in iter_route_contexts(app.routes):
        route = context.original_route
        if not isinstance(route, APIRoute):
            continue
        for access in access_of(route.dependant):
            if access.audience != "public":
                portal = getattr(route, "portal", None) or access.portal or "both"
                yield from (f"{portal} {method} {route.path}" for method in route.methods)


def classified() -> list[str]:
    """Return `portal METHOD path` for every route in matrix.yaml."""
    return [
        f"{endpoint.portal or 'both'} {endpoint.route}"
        for rule in matrix.rules()
        for endpoint in rule.endpoints
    ]


@pytest.fixture
def gateway() -> FastAPI:
    app = FastAPI(docs_url=None, redoc_url=None, openapi_url=None)
    add_routes(app)
    return app


def test_every_route_is_classified_once(gateway: FastAPI) -> None:
    written = classified()
    none_of(sorted(f"{route}: {WHAT_TO_DO}" for route in set(guarded(gateway)) - set(written)))
    none_of(sorted(f"{route}: classified twice" for route in written if written.count(route) > 1))


def test_every_classified_route_exists(gateway: FastAPI) -> None:
    gone = set(classified()) - set(guarded(gateway))
    none_of(sorted(f"{route}: no such route; take it out of matrix.yaml" for route in gone))


def test_routes_open_to_api_keys_have_a_scope() -> None:
    """Check every route statically, since only `make proofs` requests all of them with a key."""
    open_to_keys = (rule for rule in matrix.rules() if rule.said.get("key", 403) != 403)
    closed = {
        endpoint.route for rule in open_to_keys for endpoint in rule.endpoints
    } - SCOPE_OF.keys()
    none_of(sorted(f"{route}: its request declares no scope" for route in closed))


def test_a_new_route_is_found() -> None:
    app, router = FastAPI(docs_url=None, redoc_url=None, openapi_url=None), APIRouter()

    @router.get("/new")
    async def new(caller: SignedIn) -> None: ...

    @router.get("/open")
    async def open_to_all(caller: Public) -> None: ...

    app.include_router(router)
    assert set(guarded(app)) == {"both GET /new"}


@pytest.mark.parametrize(
    ("written", "complaint"),
    [
        ({"in": ["firm"]}, "says nothing of other"),
        ({"in": ["firm"], "else": "in"}, "says nothing of other"),
        ({"in": ["firm"], 404: ["reader"], "else": 403}, "two things of reader"),
        ({"in": ["staff"], "else": 403}, "not on that portal"),
    ],
)
def test_rule_must_give_each_caller_exactly_one_outcome(
    written: dict[object, object], complaint: str
) -> None:
    with pytest.raises(ValueError, match=complaint):
        matrix._rule({"rule": "planted", "of": "contractor", "routes": {}, **written})

"""Every route declares its audience, and only the listed routes allow anonymous access."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from fastapi import FastAPI
from fastapi.routing import APIRoute, iter_route_contexts
from httpx import AsyncClient

from gateway.hooks import signature, sveve, vonage_signature
from gateway.platform.api.description import ADDRESS, openapi
from gateway.platform.session.access import access_of, access_to
from services.cases.contract.operations.zones import SetZone

pytestmark = pytest.mark.anyio

OPEN_TO_ANONYMOUS = {
    "GET /api/v1/calendar.ics",  # authenticated by the secret in the URL
    "GET /api/v1/catalogue",
    "GET /api/v1/catalogue/{code}",
    "GET /api/v1/contacts",
    "GET /api/v1/firms",
    "GET /api/v1/invitations/{token}",
    "GET /api/v1/logo/{name}",
    "GET /api/v1/manual",
    "GET /api/v1/manual-pictures/{name}",
    "GET /api/v1/manual.pdf",
    "GET /api/v1/manual/{slug}",
    "GET /api/v1/news",
    "GET /api/v1/news.rss",
    "GET /api/v1/news/{slug}",
    "GET /api/v1/notices",
    "GET /api/v1/public-files/{document_id}",
    "GET /api/v1/public-files/{document_id}/picture",
    "GET /api/v1/public-notices",
    "GET /api/v1/public-notices.rss",
    "GET /api/v1/public-notices/{notice_id}",
    "GET /api/v1/public-notices/{notice_id}/map",
    "GET /api/v1/old-forms/{address}",
    "GET /api/v1/problems/{code}",
    "GET /api/v1/registry/{orgnr}",
    "GET /api/v1/seminars",
    "GET /api/v1/seminars/{slug}",
    "GET /api/v1/seminars/{slug}/calendar.ics",
    "GET /api/v1/seminars/{slug}/map",
    "GET /api/v1/sessions/options",
    "GET /api/v1/sessions/passkey/options",
    "POST /api/v1/sessions/passkey",
    "GET /api/v1/trades",
    "GET /api/v1/utilities",
    "POST /api/v1/emergencies",
    "GET /api/v1/emergencies/{reference}/{secret}",
    "POST /api/v1/emergencies/{reference}/{secret}/photos",
    "POST /api/v1/invitations/{token}",
    "POST /api/v1/invitations/{token}/resend",
    "POST /api/v1/firm-addresses/{firm_id}",
    "POST /api/v1/firm-confirmations/{firm_id}",
    "POST /api/v1/registrations",
    "GET /api/v1/registrations/{registration_id}",
    "POST /api/v1/registrations/{registration_id}/email",
    "POST /api/v1/registrations/{registration_id}/mobile",
    "POST /api/v1/registrations/{registration_id}/resend",
    "POST /api/v1/sessions",
    "POST /api/v1/sessions/current/factor",
    "POST /api/v1/sessions/current/factor/options",
    "POST /api/v1/sessions/current/factor/resend",
    "POST /api/v1/news-subscriptions",
    "POST /api/v1/news-subscriptions/{secret}/confirm",  # authenticated by the emailed secret
    "DELETE /api/v1/news-subscriptions/{secret}",
    "POST /api/v1/address-subscriptions",
    "POST /api/v1/address-subscriptions/{subscription_id}/confirm",
    "DELETE /api/v1/address-subscriptions/{secret}",
    "GET /api/v1/status",
    "POST /api/v1/issues",
    "GET /api/v1/issues/{reference}/{secret}",
    "POST /api/v1/issues/{reference}/{secret}/photos",
    "DELETE /api/v1/seminar-invitations/{secret}",
    "POST /api/v1/password-resets",
    "POST /api/v1/password-resets/{token}",
    "POST /api/v1/sessions/current/app",
    "POST /api/v1/sessions/current/app/confirm",
    "POST /api/v1/sessions/current/mobile",
    "POST /api/v1/sessions/current/mobile/confirm",
    "PUT /api/v1/uploads/{upload_id}/parts/{number}",  # the URL is signed
}
PROBES = {"/healthz", "/readyz"}


def api_routes(app: FastAPI) -> Iterator[tuple[str, APIRoute]]:
    """Yield every API route with its method and path."""
    for context in iter_route_contexts(app.routes):
        route = context.original_route
        if isinstance(route, APIRoute) and route.path.startswith("/api/"):
            for method in route.methods:
                yield f"{method} {route.path}", route


async def test_every_route_of_the_api_names_one_audience(app: FastAPI) -> None:
    unclear = [name for name, route in api_routes(app) if len(access_of(route.dependant)) != 1]
    assert unclear == []


async def test_only_listed_routes_allow_anonymous_access(app: FastAPI) -> None:
    open_routes = {
        name
        for name, route in api_routes(app)
        if access_of(route.dependant)[0].audience == "public"
    }
    assert open_routes == OPEN_TO_ANONYMOUS


async def test_operator_routes_are_on_the_operator_portal_only(app: FastAPI) -> None:
    for name, route in api_routes(app):
        if "/operator/" in name:
            [access] = access_of(route.dependant)
            assert (access.audience, access.portal) == ("operator", "operator"), name
            assert (access.look, access.any_origin) == (True, False), name


async def test_every_webhook_requires_a_signature(app: FastAPI) -> None:
    hooks = [
        context.original_route
        for context in iter_route_contexts(app.routes)
        if str(context.path).startswith("/hooks/")
    ]
    proofs = {signature.signed, vonage_signature.signed, sveve.has_secret}
    assert len(hooks) == 16
    for hook in hooks:
        assert isinstance(hook, APIRoute)
        assert proofs & {inner.call for inner in hook.dependant.dependencies}, hook.path


async def test_anonymous_client_gets_401_on_protected_routes(
    app: FastAPI, client: AsyncClient, staff_client: AsyncClient
) -> None:
    for name, route in api_routes(app):
        access = access_of(route.dependant)[0]
        if access.audience == "public":
            continue
        method, _, path = name.partition(" ")
        here = staff_client if access.portal == "operator" else client
        for param in route.param_convertors:
            path = path.replace(f"{{{param}}}", "1")
        answer = await here.request(method, path)
        assert (name, answer.status_code) == (name, 401)


async def test_openapi_document_is_complete(client: AsyncClient, app: FastAPI) -> None:
    document = (await client.get(ADDRESS)).json()
    assert document == openapi(app)
    assert document["openapi"] == "3.1.0"
    operations = [
        (method, path, operation)
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
    ]
    identifiers = [operation["operationId"] for _, _, operation in operations]
    assert len(identifiers) == len(set(identifiers))
    for method, path, operation in operations:
        where = f"{method} {path}"
        assert operation["summary"], where
        answers = operation["responses"]
        assert {"404", "503", "504"} <= set(answers), where
        if operation["x-audience"] != "public":
            assert {"401", "403"} <= set(answers), where
            assert operation["security"], where


@pytest.mark.parametrize("path", ["/api/v1", "/api/v1/", "/api", "//", "/tull"])
async def test_unknown_path_prefix_returns_404(client: AsyncClient, path: str) -> None:
    assert (await client.get(f"http://localhost:8000{path}")).status_code == 404


def test_a_staff_operation_cannot_be_routed_in_the_contractor_portal():
    with pytest.raises(TypeError, match="not for the users of this portal"):
        access_to(SetZone, "contractor")

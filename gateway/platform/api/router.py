"""Router factory for API resources, with access checks and documented error responses."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter
from fastapi.routing import APIRoute
from pydantic import BaseModel, Field

from gateway.platform.problem import MEDIA_TYPE
from gateway.platform.session import AccessRoute

PREFIX = "/api/v1"


class ProblemField(BaseModel):
    """A validation error on one field. The rejected value is never included."""

    field: str = Field(examples=["admin.mobile"])
    code: str = Field(examples=["mobile_invalid"])
    message: str = Field(examples=["Oppgi et norsk mobilnummer."])


class ProblemDocument(BaseModel):
    """A problem (RFC 9457). `code` is stable; `title` and `detail` are in the caller's language."""

    type: str = Field(examples=["/api/v1/problems/CaseNotFound"])
    title: str = Field(examples=["Vi finner ikke saken."])
    status: int = Field(examples=[404])
    code: str = Field(examples=["CaseNotFound"])
    detail: str | None = None
    facts: dict[str, Any] = {}
    request_id: str
    errors: list[ProblemField] | None = None


_DESCRIPTIONS = {
    400: "The request is malformed",
    401: "No valid session for this portal",
    403: "A required role or the CSRF token is missing",
    404: "Not found, not visible to the caller, or not served on this portal",
    409: "Conflict with the current state, or the Idempotency-Key was used for another request",
    413: "The request is too large",
    422: "Validation failed",
    429: "Rate limit exceeded; retry after Retry-After",
    503: "A backend service is unavailable; nothing was changed; retry after Retry-After",
    504: "Timed out; the operation may have succeeded; retry with the same Idempotency-Key",
}


def problems(*statuses: int) -> dict[int | str, dict[str, Any]]:
    """Return the OpenAPI `responses` entries for the given error statuses."""
    return {
        status: {
            "description": _DESCRIPTIONS[status],
            "content": {MEDIA_TYPE: {"schema": {"$ref": "#/components/schemas/ProblemDocument"}}},
        }
        for status in statuses
    }


def _operation_id(route: APIRoute) -> str:
    return route.name


def resource(tag: str, *statuses: int) -> APIRouter:
    """Create the router of one API resource. Each operation ID is the handler function's name."""
    return APIRouter(
        prefix=PREFIX,
        tags=[tag],
        route_class=AccessRoute,
        generate_unique_id_function=_operation_id,
        responses=problems(*sorted({400, 404, 422, 429, 503, 504, *statuses})),
    )


SESSION = (401, 403)
"""Error statuses of operations that require a session."""
WRITES = (401, 403, 409, 413)
"""Error statuses of write operations that require a session."""

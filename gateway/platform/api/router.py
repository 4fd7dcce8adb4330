"""Router factory for API resources, with access checks and documented error responses."""

from __future__ import annotations

import re
from http import HTTPStatus
from typing import Annotated, Any

from fastapi import APIRouter, Query, Response
from fastapi.routing import APIRoute
from pydantic import BaseModel, Field

from gateway.platform.api.bodies import Filled, from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.problem import MEDIA_TYPE
from gateway.platform.session import AccessRoute, Caller, access_to
from gateway.settings import Portal
from services.cases.contract.types.case import CaseView
from services.chassis.messages import MovingList, Request

PREFIX = "/api/v1"


class ProblemField(BaseModel):
    """A validation error on one field. The rejected value is never included."""

    field: str = Field(examples=["admin.mobile"])
    code: str = Field(examples=["mobile_invalid"])
    message: str = Field(examples=["Oppgi et norsk mobilnummer."])
    question: str = Field(default="", exclude_if=lambda question: not question)
    """If present, the error is a question: repeat the request with this value in `confirmed`."""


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
    428: "The request must name the version that its caller saw; `errors` names the field",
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


def summary_of(request: type[Request[Any]]) -> str:
    """Return the first paragraph of a request's docstring, without the errors that it lists."""
    paragraph = " ".join((request.__doc__ or "").partition("\n\n")[0].split())
    return paragraph.partition(" Raises ")[0].removesuffix(".")


def already_done_of(request: type[Request[Any]]) -> str:
    """Return the description of when a command succeeds without a change, if it can."""
    reason = getattr(request, "already_done", "")
    return reason and f"It can succeed without changing anything. {reason}"


class Resource(APIRouter):
    """The router of one API resource."""

    def forward(
        self,
        method: str,
        path: str,
        request_type: type[Request[Any]],
        status: int = 200,
        *,
        name: str = "",
        summary: str = "",
        portal: Portal | None = None,
        fill: Filled | None = None,
    ) -> None:
        """Add a route that only sends one request, whose class gives the access and the schemas.

        Fields come from the path, from `fill` (see `from_body`) and from the body. A GET with
        neither path parameters nor `fill` reads the query string instead. `name` is the operation
        ID, and `portal` limits the route to one portal.
        """
        in_path = re.findall(r"{(\w+)}", path)
        is_query = method == "GET" and request_type.model_fields and not in_path and not fill
        source = Query() if is_query else from_body(request_type, *in_path, fill=fill)
        reply_type = request_type.reply_type()

        async def send(caller: Caller, request: Request[Any]) -> Any:
            if isinstance(request, MovingList):
                request = request.completely()
            reply = await caller.call(request)
            if status == HTTPStatus.NO_CONTENT:
                return Response(status_code=status)
            return with_labels(reply, caller.language) if reply_type is CaseView else reply

        access = access_to(request_type, portal) if portal else access_to(request_type)
        model = LabelledCase if reply_type is CaseView else reply_type
        send.__annotations__ = {
            "caller": Annotated[Caller, access],
            "request": Annotated[request_type, source],
            "return": Response if status == HTTPStatus.NO_CONTENT else model,
        }
        self.add_api_route(
            path,
            send,
            methods=[method],
            status_code=status,
            name=name or request_type.operation(),
            summary=summary or summary_of(request_type),
            description=already_done_of(request_type),
        )


def resource(tag: str, *statuses: int) -> Resource:
    """Create the router of one API resource. Each operation ID is the handler function's name."""
    return Resource(
        prefix=PREFIX,
        tags=[tag],
        route_class=AccessRoute,
        generate_unique_id_function=_operation_id,
        responses=problems(*sorted({400, 404, 422, 429, 503, 504, *statuses})),
    )


SESSION = (401, 403)
"""Error statuses of operations that require a session."""
WRITES = (401, 403, 409, 413, 428)
"""Error statuses of write operations that require a session."""

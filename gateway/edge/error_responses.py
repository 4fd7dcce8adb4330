"""Error responses: a problem document for API clients, an HTML page for browsers."""

from __future__ import annotations

from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Match
from starlette.types import Receive, Scope, Send

from gateway.edge.error_pages import render_error
from gateway.platform.problem import MEDIA_TYPE, Problem, problem_of
from gateway.platform.session.recognise import language_of
from services.chassis.messages import Refusal

_JSON_PATHS = ("/api/", "/hooks/", "/healthz", "/readyz")


async def error_response(request: Request, failure: Exception) -> Response:
    """Convert an exception to an error response. Submitted values are never echoed."""
    known = request.scope.get("caller")
    language = known[1].language if known else language_of(request)
    problem = problem_of(failure, language, request.scope.get("trace", ""))
    if request.url.path.startswith(_JSON_PATHS):
        response: Response = as_json(problem)
    else:
        response = await render_error(request, problem)
        response.headers.update(problem.headers)
    if response.status_code == 405:
        response.headers["Allow"] = ", ".join(sorted(_methods_of(request)))
    return response


def _methods_of(request: Request) -> set[str]:
    """Return the HTTP methods allowed at the request's path, collected from all matching routes."""
    fitting = (each for each in request.app.routes if each.matches(request.scope)[0] != Match.NONE)
    return {method for each in fitting for method in getattr(each, "methods", None) or ()}


def as_json(problem: Problem) -> Response:
    """Return a problem as an `application/problem+json` response (RFC 9457)."""
    return JSONResponse(
        problem.document(), problem.status, headers=problem.headers, media_type=MEDIA_TYPE
    )


async def refuse(refusal: Refusal, scope: Scope, receive: Receive, send: Send) -> None:
    """Send an error response from middleware, where FastAPI's exception handlers do not apply."""
    response = await error_response(Request(scope, receive), refusal)
    await response(scope, receive, send)

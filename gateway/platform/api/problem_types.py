"""The endpoint behind a problem's `type` URL, which explains its cause and how to fix it."""

from __future__ import annotations

from fastapi import Request, Response
from fastapi.responses import RedirectResponse

from gateway.platform.api.bodies import PathId
from gateway.platform.api.problem_codes import explanations
from gateway.platform.api.router import resource
from gateway.platform.problem import title_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Public
from services.chassis.messages import Message

router = resource("problems")
PAGE = "/utviklere/feil"


class ProblemType(Message):
    """A problem code, with its translated title and an explanation in English."""

    code: str
    title: str
    status: int
    cause: str
    fix: str


@router.get("/problems/{code}", summary="Explain a problem code", response_model=ProblemType)
async def get_problem_type(
    request: Request, response: Response, caller: Public, code: PathId
) -> ProblemType | Response:
    """A browser is redirected to the same explanation as a page."""
    found = explanations().get(code)
    if found is None:
        raise PageNotFound
    if "text/html" in request.headers.get("Accept", ""):
        return RedirectResponse(f"{PAGE}/{found.code}", 303, headers={"Vary": "Accept"})
    response.headers["Vary"] = "Accept"
    title = title_of(found.code, found.kind, caller.language)
    return ProblemType(
        code=code, title=title, status=found.status, cause=found.cause, fix=found.fix
    )

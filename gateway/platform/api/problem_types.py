"""The endpoint behind a problem's `type` URL, which explains the code in the caller's language."""

from __future__ import annotations

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import resource
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Public
from gateway.platform.texts import texts
from services.chassis.messages import Message

router = resource("problems")


class ProblemType(Message):
    """A problem code and its translated title."""

    code: str
    title: str


@router.get("/problems/{code}", summary="Explain a problem code")
async def get_problem_type(caller: Public, code: PathId) -> ProblemType:
    key = f"refusal.{code}"
    if not texts().has(key, caller.language):
        raise PageNotFound
    return ProblemType(code=code, title=texts().text(key, caller.language))

"""API routes for the portal's status and for reporting problems with the portal."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.problem_reports.portal_status import PortalStatus, status_of
from gateway.features.problem_reports.submission import add_picture, follow_own, secret_of
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.photo_form import PHOTO_FORM
from gateway.platform.api.router import resource
from gateway.platform.session import Public
from services.chassis.messages import Message
from services.notify.contract.operations.issues import ReportIssue
from services.notify.contract.types.issues import IssueProgress

router = resource("issues", 409, 413)
_report = from_body(
    ReportIssue, fill={"utility": lambda c: c.utility, "language": lambda c: c.language}
)


class Reported(Message):
    """Confirmation that a problem report is stored."""

    reference: str
    secret: str
    """The token that gives access to the report's status."""


@router.get("/status", summary="Get the portal's status, planned downtime and known issues")
async def get_status(http: Request, caller: Public) -> PortalStatus:
    return await status_of(http, caller)


@router.post("/issues", status_code=201, summary="Report a problem with the portal")
async def report_issue(caller: Public, request: Annotated[ReportIssue, _report]) -> Reported:
    report = await caller.call(request)
    return Reported(reference=report.reference, secret=secret_of(report.reference))


@router.get("/issues/{reference}/{secret}", summary="Get a problem report's status")
async def follow_issue(caller: Public, reference: PathId, secret: PathId) -> IssueProgress:
    return await follow_own(caller, reference, secret)


@router.post(
    "/issues/{reference}/{secret}/photos",
    status_code=204,
    summary="Add a picture to your problem report",
    openapi_extra=PHOTO_FORM,
)
async def send_issue_picture(
    http: Request, caller: Public, reference: PathId, secret: PathId
) -> Response:
    await add_picture(http, caller, await follow_own(caller, reference, secret))
    return Response(status_code=204)

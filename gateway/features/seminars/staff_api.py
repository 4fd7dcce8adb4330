"""Staff API routes for planning seminars and handling attendance and feedback."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.features.seminars.exports import sign_up_file
from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, access_to, operator
from services.notify.contract.operations.seminar_invitations import InviteToSeminar
from services.notify.contract.operations.seminar_remarks import AnswerRemark, ListRemarks
from services.notify.contract.operations.seminars import (
    CallOffSeminar,
    GetSeminar,
    ListSeminars,
    PublishSeminar,
    ThankForSeminar,
    WriteSeminar,
)
from services.notify.contract.operations.sign_ups import ListSignUps, RecordAttendance
from services.notify.contract.types.seminars import (
    SeminarList,
    SeminarView,
    WhichSeminars,
)

router = resource("operator: seminars", *WRITES)
Editor = Annotated[Caller, operator("editor")]

router.forward(
    "POST",
    "/operator/seminars",
    WriteSeminar,
    201,
    summary="Create a draft seminar",
    fill={"slug": lambda _: ""},
)
router.forward(
    "PUT",
    "/operator/seminars/{slug}",
    WriteSeminar,
    name="rewrite_seminar",
    summary="Update a seminar",
)
router.forward("POST", "/operator/seminars/{slug}/publish", PublishSeminar)
router.forward("POST", "/operator/seminars/{slug}/call-off", CallOffSeminar, 204)
router.forward("POST", "/operator/seminars/{slug}/invite", InviteToSeminar)
router.forward("GET", "/operator/seminars/{slug}/attendance", ListSignUps)
router.forward("POST", "/operator/seminars/{slug}/attendance", RecordAttendance)
router.forward("POST", "/operator/seminars/{slug}/thanks", ThankForSeminar)
router.forward("GET", "/operator/seminars/{slug}/remarks", ListRemarks)
router.forward("POST", "/operator/seminars/{slug}/remarks/{remark_id}", AnswerRemark)


@router.get("/operator/seminars", summary="List draft, upcoming or past seminars")
async def list_own_seminars(
    caller: Editor,
    which: WhichSeminars = "drafts",
    cursor: Annotated[str, Query(max_length=400)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> SeminarList:
    request = ListSeminars(utility=caller.utility, which=which, cursor=cursor, limit=limit)
    return await caller.call(request.completely())


@router.get("/operator/seminars/{slug}", summary="Get a seminar or draft")
async def get_own_seminar(caller: Editor, slug: PathId) -> SeminarView:
    return await caller.call(GetSeminar(utility=caller.utility, slug=slug))


@router.get(
    "/operator/seminars/{slug}/attendance.csv",
    summary="Export a seminar's sign-ups and attendance as CSV",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_sign_ups(
    caller: Annotated[Caller, access_to(ListSignUps)], slug: PathId
) -> Response:
    found = await caller.call(ListSignUps(slug=slug))
    named = {"Content-Disposition": f'attachment; filename="{slug}.csv"'}
    written = sign_up_file(found.items, caller.language)
    return Response(written, media_type=MEDIA_TYPE, headers=named)

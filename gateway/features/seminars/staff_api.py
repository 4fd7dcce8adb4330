"""Staff API routes for planning seminars and handling attendance and feedback."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.features.seminars.exports import sign_up_file
from gateway.platform.api.bodies import PathId, from_body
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
    Remarks,
    RemarkView,
    SeminarList,
    SeminarView,
    SignUpList,
    WhichSeminars,
)

router = resource("operator: seminars", *WRITES)
Editor = Annotated[Caller, operator("editor")]


@router.get("/operator/seminars", summary="List draft, upcoming or past seminars")
async def list_own_seminars(
    caller: Editor,
    which: WhichSeminars = "drafts",
    cursor: Annotated[str, Query(max_length=100)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> SeminarList:
    asked = ListSeminars(utility=caller.utility, which=which, cursor=cursor, limit=limit)
    return await caller.call(asked)


@router.get("/operator/seminars/{slug}", summary="Get a seminar or draft")
async def get_own_seminar(caller: Editor, slug: PathId) -> SeminarView:
    return await caller.call(GetSeminar(utility=caller.utility, slug=slug))


@router.post("/operator/seminars", status_code=201, summary="Create a draft seminar")
async def write_seminar(
    caller: Annotated[Caller, access_to(WriteSeminar)],
    request: Annotated[
        WriteSeminar,
        from_body(WriteSeminar, fill={"slug": lambda _: ""}),
    ],
) -> SeminarView:
    return await caller.call(request)


@router.put("/operator/seminars/{slug}", summary="Update a seminar")
async def rewrite_seminar(
    caller: Annotated[Caller, access_to(WriteSeminar)],
    request: Annotated[WriteSeminar, from_body(WriteSeminar, "slug")],
) -> SeminarView:
    return await caller.call(request)


@router.post("/operator/seminars/{slug}/publish", summary="Publish a seminar and open sign-up")
async def publish_seminar(
    caller: Annotated[Caller, access_to(PublishSeminar)],
    request: Annotated[PublishSeminar, from_body(PublishSeminar, "slug")],
) -> SeminarView:
    return await caller.call(request)


@router.post(
    "/operator/seminars/{slug}/call-off",
    status_code=204,
    summary="Cancel a seminar, or delete a draft",
)
async def call_off_seminar(
    caller: Annotated[Caller, access_to(CallOffSeminar)],
    request: Annotated[CallOffSeminar, from_body(CallOffSeminar, "slug")],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.post(
    "/operator/seminars/{slug}/invite",
    summary="Invite the eligible firms that have not yet been invited",
)
async def invite_to_seminar(
    caller: Annotated[Caller, access_to(InviteToSeminar)],
    request: Annotated[InviteToSeminar, from_body(InviteToSeminar, "slug")],
) -> SeminarView:
    return await caller.call(request)


@router.get(
    "/operator/seminars/{slug}/attendance",
    summary="List a seminar's sign-ups and attendance by slot",
)
async def list_sign_ups(
    caller: Annotated[Caller, access_to(ListSignUps)], slug: PathId
) -> SignUpList:
    return await caller.call(ListSignUps(slug=slug))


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


@router.post("/operator/seminars/{slug}/attendance", summary="Record a firm's attendance")
async def record_attendance(
    caller: Annotated[Caller, access_to(RecordAttendance)],
    request: Annotated[RecordAttendance, from_body(RecordAttendance, "slug")],
) -> SeminarView:
    return await caller.call(request)


@router.post(
    "/operator/seminars/{slug}/thanks", summary="Publish a thank-you message to participants"
)
async def thank_for_seminar(
    caller: Annotated[Caller, access_to(ThankForSeminar)],
    request: Annotated[ThankForSeminar, from_body(ThankForSeminar, "slug")],
) -> SeminarView:
    return await caller.call(request)


@router.get("/operator/seminars/{slug}/remarks", summary="List a seminar's questions and feedback")
async def list_remarks(caller: Annotated[Caller, access_to(ListRemarks)], slug: PathId) -> Remarks:
    return await caller.call(ListRemarks(slug=slug))


@router.post(
    "/operator/seminars/{slug}/remarks/{remark_id}",
    summary="Answer or close a question or feedback item",
)
async def answer_remark(
    caller: Annotated[Caller, access_to(AnswerRemark)],
    request: Annotated[AnswerRemark, from_body(AnswerRemark, "slug", "remark_id")],
) -> RemarkView:
    return await caller.call(request)

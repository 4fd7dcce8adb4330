"""Seminars as the organiser plans them."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.features.seminars.exports import sign_up_file
from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, operator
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


@router.get("/operator/seminars", summary="Drafts, seminars to come, or those that were held")
async def list_own_seminars(
    caller: Editor,
    which: WhichSeminars = "drafts",
    cursor: Annotated[str, Query(max_length=100)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> SeminarList:
    asked = ListSeminars(utility=caller.utility, which=which, cursor=cursor, limit=limit)
    return await caller.call(asked)


@router.get("/operator/seminars/{slug}", summary="One seminar, as a draft too")
async def get_own_seminar(caller: Editor, slug: PathId) -> SeminarView:
    return await caller.call(GetSeminar(utility=caller.utility, slug=slug))


@router.post("/operator/seminars", status_code=201, summary="Plan a seminar")
async def write_seminar(
    caller: Editor,
    request: Annotated[
        WriteSeminar,
        from_body(WriteSeminar, fill={"slug": lambda _: ""}),
    ],
) -> SeminarView:
    return await caller.call(request)


@router.put("/operator/seminars/{slug}", summary="Change a seminar")
async def rewrite_seminar(
    caller: Editor, request: Annotated[WriteSeminar, from_body(WriteSeminar, "slug")]
) -> SeminarView:
    return await caller.call(request)


@router.post("/operator/seminars/{slug}/publish", summary="Let firms sign up")
async def publish_seminar(
    caller: Editor, request: Annotated[PublishSeminar, from_body(PublishSeminar, "slug")]
) -> SeminarView:
    return await caller.call(request)


@router.post(
    "/operator/seminars/{slug}/call-off", status_code=204, summary="Call it off, or drop a draft"
)
async def call_off_seminar(
    caller: Editor, request: Annotated[CallOffSeminar, from_body(CallOffSeminar, "slug")]
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.post("/operator/seminars/{slug}/invite", summary="Invite the firms it is for, each once")
async def invite_to_seminar(
    caller: Editor, request: Annotated[InviteToSeminar, from_body(InviteToSeminar, "slug")]
) -> SeminarView:
    return await caller.call(request)


@router.get("/operator/seminars/{slug}/attendance", summary="Who comes, slot by slot, and who came")
async def list_sign_ups(caller: Editor, slug: PathId) -> SignUpList:
    return await caller.call(ListSignUps(slug=slug))


@router.get(
    "/operator/seminars/{slug}/attendance.csv",
    summary="The same as a file for a spreadsheet",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_sign_ups(caller: Editor, slug: PathId) -> Response:
    found = await caller.call(ListSignUps(slug=slug))
    named = {"Content-Disposition": f'attachment; filename="{slug}.csv"'}
    written = sign_up_file(found.items, caller.language)
    return Response(written, media_type=MEDIA_TYPE, headers=named)


@router.post("/operator/seminars/{slug}/attendance", summary="How many of a firm were there")
async def record_attendance(
    caller: Editor, request: Annotated[RecordAttendance, from_body(RecordAttendance, "slug")]
) -> SeminarView:
    return await caller.call(request)


@router.post("/operator/seminars/{slug}/thanks", summary="Thank those who came")
async def thank_for_seminar(
    caller: Editor, request: Annotated[ThankForSeminar, from_body(ThankForSeminar, "slug")]
) -> SeminarView:
    return await caller.call(request)


@router.get("/operator/seminars/{slug}/remarks", summary="Questions and feedback to follow up")
async def list_remarks(caller: Editor, slug: PathId) -> Remarks:
    return await caller.call(ListRemarks(slug=slug))


@router.post("/operator/seminars/{slug}/remarks/{remark_id}", summary="Answer one, or close it")
async def answer_remark(
    caller: Editor, request: Annotated[AnswerRemark, from_body(AnswerRemark, "slug", "remark_id")]
) -> RemarkView:
    return await caller.call(request)

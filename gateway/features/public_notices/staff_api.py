"""Staff API routes for drafting and publishing public notices."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    GetOrderNotice,
    ListPublicNotices,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.types.public_notices import PublicNotices, PublicNoticeView

router = resource("operator: public notices", *WRITES)
Writer = Annotated[Caller, operator("duty_officer", "zone_operator", "administrator")]


@router.get("/operator/public-notices", summary="List draft public notices")
async def list_notice_drafts(
    caller: Writer,
    cursor: Annotated[str, Query(max_length=64)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> PublicNotices:
    asked = ListPublicNotices(utility=caller.utility, which="drafts", cursor=cursor, limit=limit)
    return await caller.call(asked)


@router.post(
    "/operator/public-notices",
    status_code=201,
    summary="Create a draft public notice from a template",
)
async def write_public_notice(
    caller: Annotated[Caller, access_to(WritePublicNotice)],
    request: Annotated[
        WritePublicNotice, from_body(WritePublicNotice, fill={"notice_id": lambda _: ""})
    ],
) -> PublicNoticeView:
    return await caller.call(request)


@router.put("/operator/public-notices/{notice_id}", summary="Update a draft public notice")
async def rewrite_public_notice(
    caller: Annotated[Caller, access_to(WritePublicNotice)],
    request: Annotated[WritePublicNotice, from_body(WritePublicNotice, "notice_id")],
) -> PublicNoticeView:
    return await caller.call(request)


@router.post(
    "/operator/public-notices/{notice_id}/publish",
    summary="Publish the reviewed revision of a draft public notice",
)
async def publish_public_notice(
    caller: Annotated[Caller, access_to(PublishPublicNotice)],
    request: Annotated[PublishPublicNotice, from_body(PublishPublicNotice, "notice_id")],
) -> PublicNoticeView:
    return await caller.call(request)


@router.delete(
    "/operator/public-notices/{notice_id}", status_code=204, summary="Discard a draft public notice"
)
async def discard_public_notice(
    caller: Annotated[Caller, access_to(DiscardPublicNotice)], notice_id: PathId
) -> Response:
    await caller.call(DiscardPublicNotice(notice_id=notice_id))
    return Response(status_code=204)


@router.get(
    "/operator/orders/{order_id}/public-notice",
    summary="Get the draft or latest public notice of a shut-off order",
)
async def get_order_notice(
    caller: Annotated[Caller, access_to(GetOrderNotice)], order_id: PathId
) -> PublicNotices:
    """`items` is empty if the utility has no notice for such an order."""
    return await caller.call(GetOrderNotice(order_id=order_id))

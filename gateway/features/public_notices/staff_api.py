"""Staff API routes for drafting and publishing public notices."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    DraftIncidentNotice,
    GetOrderNotice,
    ListOutages,
    ListPublicNotices,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.types.public_notices import PublicNotices

router = resource("operator: public notices", *WRITES)
Writer = Annotated[Caller, operator("duty_officer", "zone_operator", "administrator")]

router.forward(
    "POST",
    "/operator/public-notices",
    WritePublicNotice,
    201,
    summary="Create a draft public notice from a template",
    fill={"notice_id": lambda _: ""},
)
router.forward(
    "PUT",
    "/operator/public-notices/{notice_id}",
    WritePublicNotice,
    name="rewrite_public_notice",
    summary="Update a draft public notice",
)
router.forward("POST", "/operator/public-notices/{notice_id}/publish", PublishPublicNotice)
router.forward("GET", "/operator/outages", ListOutages)
router.forward("POST", "/operator/incidents/{reference}/public-notice", DraftIncidentNotice)
router.forward("DELETE", "/operator/public-notices/{notice_id}", DiscardPublicNotice, 204)


@router.get("/operator/public-notices", summary="List draft public notices")
async def list_notice_drafts(
    caller: Writer,
    cursor: Annotated[str, Query(max_length=64)] = "",
    limit: Annotated[int, Query(ge=1, le=100)] = 25,
) -> PublicNotices:
    request = ListPublicNotices(utility=caller.utility, which="drafts", cursor=cursor, limit=limit)
    return await caller.call(request)


@router.get(
    "/operator/orders/{order_id}/public-notice",
    summary="Get the draft or latest public notice of a shut-off order",
)
async def get_order_notice(
    caller: Annotated[Caller, access_to(GetOrderNotice)], order_id: PathId
) -> PublicNotices:
    """`items` is empty if the utility has no notice for such an order."""
    return await caller.call(GetOrderNotice(order_id=order_id))

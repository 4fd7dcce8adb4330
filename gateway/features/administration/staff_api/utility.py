"""Staff API routes for the utility's profile, logo and go-live checklist."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.features.administration.readiness import Readiness, readiness_of
from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from gateway.platform.state import gateway_of
from services.documents.contract.operations import GetStoredFiles
from services.identity.contract.operations.utilities import (
    DescribeUtility,
    GetLegalNotices,
    SetLegalNotices,
    SetLogo,
)
from services.identity.contract.types.legal_notices import LegalNoticesView
from services.identity.contract.types.utilities import UtilityView

router = resource("operator: utility", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]


@router.get("/operator/readiness", summary="Get the go-live checklist")
async def get_readiness(
    request: Request, caller: Annotated[Caller, access_to(GetStoredFiles)]
) -> Readiness:
    return await readiness_of(gateway_of(request), caller)


@router.patch(
    "/operator/utility", summary="Update the utility's profile; omitted fields are unchanged"
)
async def describe_utility(
    caller: Annotated[Caller, access_to(DescribeUtility)],
    request: Annotated[DescribeUtility, from_body(DescribeUtility)],
) -> UtilityView:
    return await caller.call(request)


@router.put(
    "/operator/utility/logo", summary="Set the utility's logo, or remove it with an empty picture"
)
async def set_logo(
    caller: Annotated[Caller, access_to(SetLogo)], request: Annotated[SetLogo, from_body(SetLogo)]
) -> UtilityView:
    return await caller.call(request)


@router.get("/operator/legal-notices", summary="Get what the privacy and accessibility pages name")
async def get_legal_notices(caller: Administrator) -> LegalNoticesView:
    return await caller.call(GetLegalNotices(utility=caller.utility))


@router.put("/operator/legal-notices", summary="Set what the privacy and accessibility pages name")
async def set_legal_notices(
    caller: Annotated[Caller, access_to(SetLegalNotices)],
    request: Annotated[SetLegalNotices, from_body(SetLegalNotices)],
) -> LegalNoticesView:
    return await caller.call(request)

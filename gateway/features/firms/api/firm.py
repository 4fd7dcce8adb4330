"""API routes for the active firm's profile and its approval status at each utility."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, Contractor, access_to
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from services.documents.contract.operations import ListFirmLetters
from services.documents.contract.types import DocumentList
from services.identity.contract.operations.firm_profile import (
    AskUtility,
    ConfirmFirm,
    GetFirmProfile,
    ListFirmStandings,
    ProveAddress,
    UpdateFirm,
)
from services.identity.contract.types.firm_profile import FirmProfile, FirmStandings

router = resource("firm", *WRITES)

router.forward("GET", "/firm", GetFirmProfile)
router.forward("GET", "/firm/utilities", ListFirmStandings)
router.forward("POST", "/firm-addresses/{firm_id}", ProveAddress)
router.forward("POST", "/firm-confirmations/{firm_id}", ConfirmFirm)


@router.patch("/firm", summary="Update the firm's profile; an empty update confirms it")
async def update_firm(
    http: Request, caller: Contractor, request: Annotated[UpdateFirm, from_body(UpdateFirm)]
) -> FirmProfile:
    profile = await caller.call(request)
    gateway_of(http).part(SessionCheck).invalidate(caller.secret, caller.portal)
    return profile


@router.get(
    "/firm/letters", summary="List the utility's decision letters to the firm, newest first"
)
async def list_firm_letters(
    caller: Annotated[Caller, access_to(ListFirmLetters, "contractor")],
) -> DocumentList:
    return await caller.call(ListFirmLetters())


@router.post(
    "/firm/utilities/{utility_id}", status_code=201, summary="Apply for approval at another utility"
)
async def ask_utility(caller: Contractor, utility_id: PathId) -> FirmStandings:
    return await caller.call(AskUtility(utility=utility_id))

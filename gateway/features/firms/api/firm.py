"""API routes for the active firm's profile and its approval status at each utility."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, Contractor, Public, access_to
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
from services.identity.contract.types.firm_profile import FirmProfile, FirmStandings, ProvenAddress

router = resource("firm", *WRITES)


@router.get(
    "/firm", summary="Get the firm's profile, including pending and undeliverable email addresses"
)
async def get_firm_profile(caller: Annotated[Caller, access_to(GetFirmProfile)]) -> FirmProfile:
    return await caller.call(GetFirmProfile())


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


@router.get("/firm/utilities", summary="List the firm's approval status at each utility")
async def list_firm_standings(
    caller: Annotated[Caller, access_to(ListFirmStandings)],
) -> FirmStandings:
    return await caller.call(ListFirmStandings())


@router.post(
    "/firm/utilities/{utility_id}", status_code=201, summary="Apply for approval at another utility"
)
async def ask_utility(caller: Contractor, utility_id: PathId) -> FirmStandings:
    return await caller.call(AskUtility(utility=utility_id))


@router.post(
    "/firm-addresses/{firm_id}", summary="Verify a new email address with the emailed token"
)
async def prove_address(
    caller: Public, request: Annotated[ProveAddress, from_body(ProveAddress, "firm_id")]
) -> ProvenAddress:
    return await caller.call(request)


@router.post(
    "/firm-confirmations/{firm_id}",
    summary="Confirm the firm's details with the yearly reminder's token",
)
async def confirm_firm(
    caller: Public, request: Annotated[ConfirmFirm, from_body(ConfirmFirm, "firm_id")]
) -> ProvenAddress:
    return await caller.call(request)

"""Staff API routes for managing the utility's staff."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.identity.contract.operations.invitations import InviteStaff, ListInvitations
from services.identity.contract.operations.staff import (
    AskStaffPhoneRelease,
    ChangeStaffRoles,
    ConfirmStaffPhoneRelease,
    ListRolesOnDay,
    ListStaff,
    ListStaffPhoneReleases,
    LockStaff,
    RemoveStaff,
    UnlockStaff,
)
from services.identity.contract.types.invitations import InvitationPage

router = resource("operator: staff", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]

router.forward("GET", "/operator/staff", ListStaff)
router.forward("GET", "/operator/staff/roles", ListRolesOnDay)
router.forward("POST", "/operator/staff/{person_id}/roles", ChangeStaffRoles)
router.forward("POST", "/operator/staff/{person_id}/lock", LockStaff)
router.forward("POST", "/operator/staff/{person_id}/unlock", UnlockStaff)
router.forward("DELETE", "/operator/staff/{person_id}", RemoveStaff, 204)
router.forward("POST", "/operator/staff/{person_id}/lost-phone", AskStaffPhoneRelease, 202)
router.forward("GET", "/operator/staff/lost-phones", ListStaffPhoneReleases)
router.forward(
    "POST", "/operator/staff/lost-phones/{release_id}/confirm", ConfirmStaffPhoneRelease, 204
)
router.forward("POST", "/operator/staff/invitations", InviteStaff, 201)


@router.get("/operator/staff/invitations", summary="List staff invitations, newest first")
async def list_staff_invitations(
    caller: Administrator, request: Annotated[ListInvitations, Query()]
) -> InvitationPage:
    return await caller.call(request.model_copy(update={"firm_id": ""}))

"""Staff API routes for managing the utility's staff."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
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
from services.identity.contract.types.invitations import InvitationPage, InvitationRow
from services.identity.contract.types.users import (
    PhoneReleaseRow,
    PhoneReleases,
    RolesOnDay,
    StaffPage,
    StaffRow,
)

router = resource("operator: staff", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]


@router.get("/operator/staff", summary="List staff by name")
async def list_staff(
    caller: Annotated[Caller, access_to(ListStaff)], request: Annotated[ListStaff, Query()]
) -> StaffPage:
    return await caller.call(request)


@router.get("/operator/staff/roles", summary="List who held which staff role on a day")
async def list_roles_on_day(
    caller: Annotated[Caller, access_to(ListRolesOnDay)],
    request: Annotated[ListRolesOnDay, Query()],
) -> RolesOnDay:
    return await caller.call(request)


@router.post("/operator/staff/{person_id}/roles", summary="Change a staff member's roles")
async def change_staff_roles(
    caller: Annotated[Caller, access_to(ChangeStaffRoles)],
    request: Annotated[ChangeStaffRoles, from_body(ChangeStaffRoles, "person_id")],
) -> StaffRow:
    return await caller.call(request)


@router.post("/operator/staff/{person_id}/lock", summary="Lock a staff member immediately")
async def lock_staff(
    caller: Annotated[Caller, access_to(LockStaff)], person_id: PathId
) -> StaffRow:
    return await caller.call(LockStaff(person_id=person_id))


@router.post("/operator/staff/{person_id}/unlock", summary="Unlock a staff member")
async def unlock_staff(
    caller: Annotated[Caller, access_to(UnlockStaff)], person_id: PathId
) -> StaffRow:
    return await caller.call(UnlockStaff(person_id=person_id))


@router.delete("/operator/staff/{person_id}", status_code=204, summary="Remove a staff member")
async def remove_staff(
    caller: Annotated[Caller, access_to(RemoveStaff)], person_id: PathId
) -> Response:
    await caller.call(RemoveStaff(person_id=person_id))
    return Response(status_code=204)


@router.post(
    "/operator/staff/{person_id}/lost-phone",
    status_code=202,
    summary="Request the release of a staff member's lost phone",
)
async def ask_staff_phone_release(
    caller: Annotated[Caller, access_to(AskStaffPhoneRelease)],
    request: Annotated[AskStaffPhoneRelease, from_body(AskStaffPhoneRelease, "person_id")],
) -> PhoneReleaseRow:
    return await caller.call(request)


@router.get(
    "/operator/staff/lost-phones",
    summary="List lost-phone releases awaiting a second administrator",
)
async def list_staff_phone_releases(
    caller: Annotated[Caller, access_to(ListStaffPhoneReleases)],
) -> PhoneReleases:
    return await caller.call(ListStaffPhoneReleases())


@router.post(
    "/operator/staff/lost-phones/{release_id}/confirm",
    status_code=204,
    summary="Confirm a lost-phone release as the second administrator",
)
async def confirm_staff_phone_release(
    caller: Annotated[Caller, access_to(ConfirmStaffPhoneRelease)], release_id: PathId
) -> Response:
    await caller.call(ConfirmStaffPhoneRelease(release_id=release_id))
    return Response(status_code=204)


@router.get("/operator/staff/invitations", summary="List staff invitations, newest first")
async def list_staff_invitations(
    caller: Administrator, request: Annotated[ListInvitations, Query()]
) -> InvitationPage:
    return await caller.call(request.model_copy(update={"firm_id": ""}))


@router.post("/operator/staff/invitations", status_code=201, summary="Invite a staff member")
async def invite_staff(
    caller: Annotated[Caller, access_to(InviteStaff)],
    request: Annotated[InviteStaff, from_body(InviteStaff)],
) -> InvitationRow:
    return await caller.call(request)

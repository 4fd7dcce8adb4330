"""Staff API routes for managing firms' users."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.invitations import (
    InviteUser,
    ListInvitations,
    ResendInvitation,
    WithdrawInvitation,
)
from services.identity.contract.operations.users import (
    ChangeUserRoles,
    EndRememberedSessions,
    ListUsers,
    LockUser,
    ReleasePhone,
    RemoveUser,
    UnlockUser,
)
from services.identity.contract.types.invitations import InvitationPage, InvitationRow
from services.identity.contract.types.users import UserPage, UserRow

router = resource("operator: users", *WRITES)


@router.get("/operator/users", summary="List the users of all firms by name")
async def list_firms_users(
    caller: Annotated[Caller, access_to(ListUsers, "operator")],
    request: Annotated[ListUsers, Query()],
) -> UserPage:
    return await caller.call(request)


@router.post("/operator/users/{person_id}/roles", summary="Change a user's roles in a firm")
async def change_roles_in_firm(
    caller: Annotated[Caller, access_to(ChangeUserRoles, "operator")],
    request: Annotated[ChangeUserRoles, from_body(ChangeUserRoles, "person_id")],
) -> UserRow:
    return await caller.call(request)


@router.post("/operator/users/{person_id}/lock", summary="Lock a user out of a firm")
async def lock_in_firm(
    caller: Annotated[Caller, access_to(LockUser, "operator")],
    request: Annotated[LockUser, from_body(LockUser, "person_id")],
) -> UserRow:
    return await caller.call(request)


@router.post(
    "/operator/users/{person_id}/end-remembered-sessions",
    summary="Log a firm's user out of every remembered device",
)
async def end_users_remembered_sessions(
    caller: Annotated[Caller, access_to(EndRememberedSessions, "operator")],
    request: Annotated[EndRememberedSessions, from_body(EndRememberedSessions, "person_id")],
) -> UserRow:
    return await caller.call(request)


@router.post("/operator/users/{person_id}/unlock", summary="Unlock a user in a firm")
async def unlock_in_firm(
    caller: Annotated[Caller, access_to(UnlockUser, "operator")],
    request: Annotated[UnlockUser, from_body(UnlockUser, "person_id")],
) -> UserRow:
    return await caller.call(request)


@router.post(
    "/operator/users/{person_id}/remove", status_code=204, summary="Remove a user from a firm"
)
async def remove_from_firm(
    caller: Annotated[Caller, access_to(RemoveUser, "operator")],
    request: Annotated[RemoveUser, from_body(RemoveUser, "person_id")],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.post("/operator/users/{person_id}/lost-phone", summary="Release a user's lost phone")
async def release_users_phone(
    caller: Annotated[Caller, access_to(ReleasePhone, "operator")],
    request: Annotated[ReleasePhone, from_body(ReleasePhone, "person_id")],
) -> UserRow:
    return await caller.call(request)


@router.get("/operator/users/invitations", summary="List a firm's or the staff's invitations")
async def list_all_invitations(
    caller: Annotated[Caller, access_to(ListInvitations, "operator")],
    request: Annotated[ListInvitations, Query()],
) -> InvitationPage:
    return await caller.call(request)


@router.post("/operator/users/invitations", status_code=201, summary="Invite a user to a firm")
async def invite_to_firm(
    caller: Annotated[Caller, access_to(InviteUser, "operator")],
    request: Annotated[InviteUser, from_body(InviteUser)],
) -> InvitationRow:
    return await caller.call(request)


@router.post("/operator/invitations/{invitation_id}/withdraw", summary="Withdraw an invitation")
async def withdraw_any_invitation(
    caller: Annotated[Caller, access_to(WithdrawInvitation, "operator")], invitation_id: PathId
) -> InvitationRow:
    return await caller.call(WithdrawInvitation(invitation_id=invitation_id))


@router.post("/operator/invitations/{invitation_id}/resend", summary="Resend an invitation")
async def resend_any_invitation(
    caller: Annotated[Caller, access_to(ResendInvitation, "operator")], invitation_id: PathId
) -> InvitationRow:
    return await caller.call(ResendInvitation(invitation_id=invitation_id))

"""API routes with which a firm's administrators manage its users and invitations."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, Contractor, access_to
from services.identity.contract.operations.invitations import (
    InviteUser,
    ListInvitations,
    ResendInvitation,
    WithdrawInvitation,
)
from services.identity.contract.operations.users import (
    ChangeUserRoles,
    EndRememberedSessions,
    LeaveFirm,
    ListUsers,
    LockUser,
    ReleasePhone,
    RemoveUser,
    UnlockUser,
)
from services.identity.contract.types.invitations import InvitationPage, InvitationRow
from services.identity.contract.types.users import UserPage, UserRow

router = resource("firm: users", *WRITES)
_OWN = {"firm_id": lambda c: c.actor.firm_id}


@router.get("/firm/users", summary="List the firm's users by name")
async def list_users(
    caller: Annotated[Caller, access_to(ListUsers, "contractor")],
    request: Annotated[ListUsers, Query()],
) -> UserPage:
    return await caller.call(request)


@router.post("/firm/users/{person_id}/roles", summary="Change a user's roles in the firm")
async def change_user_roles(
    caller: Annotated[Caller, access_to(ChangeUserRoles, "contractor")],
    request: Annotated[ChangeUserRoles, from_body(ChangeUserRoles, "person_id", fill=_OWN)],
) -> UserRow:
    return await caller.call(request)


@router.post("/firm/users/{person_id}/lock", summary="Lock a user and end all their sessions")
async def lock_user(
    caller: Annotated[Caller, access_to(LockUser, "contractor")], person_id: PathId
) -> UserRow:
    return await caller.call(LockUser(person_id=person_id))


@router.post(
    "/firm/users/{person_id}/end-remembered-sessions",
    summary="Log a user out of every remembered device",
)
async def end_remembered_sessions(
    caller: Annotated[Caller, access_to(EndRememberedSessions, "contractor")], person_id: PathId
) -> UserRow:
    return await caller.call(EndRememberedSessions(person_id=person_id))


@router.post("/firm/users/{person_id}/unlock", summary="Unlock a user")
async def unlock_user(
    caller: Annotated[Caller, access_to(UnlockUser, "contractor")], person_id: PathId
) -> UserRow:
    return await caller.call(UnlockUser(person_id=person_id))


@router.delete("/firm/users/{person_id}", status_code=204, summary="Remove a user from the firm")
async def remove_user(
    caller: Annotated[Caller, access_to(RemoveUser, "contractor")], person_id: PathId
) -> Response:
    await caller.call(RemoveUser(person_id=person_id))
    return Response(status_code=204)


@router.post(
    "/firm/users/{person_id}/lost-phone",
    summary="Release a user's lost phone after an identity check",
)
async def release_phone(
    caller: Annotated[Caller, access_to(ReleasePhone, "contractor")],
    request: Annotated[ReleasePhone, from_body(ReleasePhone, "person_id", fill=_OWN)],
) -> UserRow:
    return await caller.call(request)


@router.post("/firm/leave", status_code=204, summary="Leave your active firm")
async def leave_firm(caller: Contractor) -> Response:
    await caller.call(LeaveFirm())
    return Response(status_code=204)


@router.get("/firm/invitations", summary="List the firm's invitations, newest first")
async def list_invitations(
    caller: Annotated[Caller, access_to(ListInvitations, "contractor")],
    request: Annotated[ListInvitations, Query()],
) -> InvitationPage:
    return await caller.call(request)


@router.post("/firm/invitations", status_code=201, summary="Invite a user to the firm")
async def invite_user(
    caller: Annotated[Caller, access_to(InviteUser, "contractor")],
    request: Annotated[InviteUser, from_body(InviteUser, fill=_OWN)],
) -> InvitationRow:
    return await caller.call(request)


@router.post("/firm/invitations/{invitation_id}/withdraw", summary="Withdraw an invitation")
async def withdraw_invitation(
    caller: Annotated[Caller, access_to(WithdrawInvitation, "contractor")], invitation_id: PathId
) -> InvitationRow:
    return await caller.call(WithdrawInvitation(invitation_id=invitation_id))


@router.post(
    "/firm/invitations/{invitation_id}/resend", summary="Resend an invitation with a new link"
)
async def resend_invitation(
    caller: Annotated[Caller, access_to(ResendInvitation, "contractor")], invitation_id: PathId
) -> InvitationRow:
    return await caller.call(ResendInvitation(invitation_id=invitation_id))

"""API routes with which a firm's administrators manage its users and invitations."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import validate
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
from services.identity.contract.types.users import UserRow

router = resource("firm: users", *WRITES)
_OWN = {"firm_id": lambda c: c.actor.firm_id}

router.forward("GET", "/firm/users", ListUsers, portal="contractor")
router.forward(
    "POST", "/firm/users/{person_id}/roles", ChangeUserRoles, portal="contractor", fill=_OWN
)
router.forward(
    "POST", "/firm/users/{person_id}/lost-phone", ReleasePhone, portal="contractor", fill=_OWN
)
router.forward("POST", "/firm/leave", LeaveFirm, 204)
router.forward("GET", "/firm/invitations", ListInvitations, portal="contractor")
router.forward("POST", "/firm/invitations", InviteUser, 201, portal="contractor", fill=_OWN)
router.forward(
    "POST", "/firm/invitations/{invitation_id}/withdraw", WithdrawInvitation, portal="contractor"
)
router.forward(
    "POST", "/firm/invitations/{invitation_id}/resend", ResendInvitation, portal="contractor"
)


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
    caller: Annotated[Caller, access_to(RemoveUser, "contractor")],
    person_id: PathId,
    successor_id: Annotated[str, Query(max_length=100)] = "",
) -> Response:
    await caller.call(validate(RemoveUser, {"person_id": person_id, "successor_id": successor_id}))
    return Response(status_code=204)

"""Staff API routes for managing firms' users."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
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

router = resource("operator: users", *WRITES)

router.forward("GET", "/operator/users", ListUsers, name="list_firms_users", portal="operator")
router.forward(
    "POST",
    "/operator/users/{person_id}/roles",
    ChangeUserRoles,
    name="change_roles_in_firm",
    portal="operator",
)
router.forward(
    "POST", "/operator/users/{person_id}/lock", LockUser, name="lock_in_firm", portal="operator"
)
router.forward(
    "POST",
    "/operator/users/{person_id}/end-remembered-sessions",
    EndRememberedSessions,
    name="end_users_remembered_sessions",
    portal="operator",
)
router.forward(
    "POST",
    "/operator/users/{person_id}/unlock",
    UnlockUser,
    name="unlock_in_firm",
    portal="operator",
)
router.forward(
    "POST",
    "/operator/users/{person_id}/remove",
    RemoveUser,
    204,
    name="remove_from_firm",
    portal="operator",
)
router.forward(
    "POST",
    "/operator/users/{person_id}/lost-phone",
    ReleasePhone,
    name="release_users_phone",
    portal="operator",
)
router.forward(
    "GET",
    "/operator/users/invitations",
    ListInvitations,
    name="list_all_invitations",
    portal="operator",
)
router.forward(
    "POST", "/operator/users/invitations", InviteUser, 201, name="invite_to_firm", portal="operator"
)
router.forward(
    "POST",
    "/operator/invitations/{invitation_id}/withdraw",
    WithdrawInvitation,
    name="withdraw_any_invitation",
    portal="operator",
)
router.forward(
    "POST",
    "/operator/invitations/{invitation_id}/resend",
    ResendInvitation,
    name="resend_any_invitation",
    portal="operator",
)

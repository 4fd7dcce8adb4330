"""Forms shared by firm user and staff administration: invite, lock, remove, reset a phone."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response

from gateway.features.accounts.removal import removal_page, revoke
from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from gateway.ui.forms import Handler, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from services.chassis.messages import Request as ServiceRequest
from services.identity.contract.operations import invitations, staff, users
from services.identity.contract.operations.housekeeping import ListHoldings
from services.identity.contract.types.users import StaffRow, UserRow

Operations = Mapping[str, type[ServiceRequest[Any]]]
"""Maps the last segment of a form's URL to the service request that it sends."""
INVITATIONS: Operations = {
    "send": invitations.ResendInvitation,
    "trekk": invitations.WithdrawInvitation,
}
USERS: Operations = {
    "roller": users.ChangeUserRoles,
    "sperr": users.LockUser,
    "logg-ut": users.EndRememberedSessions,
    "apne": users.UnlockUser,
    "fjern": users.RemoveUser,
    "mobil": users.ReleasePhone,
}
STAFF: Operations = {
    "roller": staff.ChangeStaffRoles,
    "sperr": staff.LockStaff,
    "apne": staff.UnlockStaff,
    "fjern": staff.RemoveStaff,
    "mobil": staff.AskStaffPhoneRelease,
}


def add_member_forms(
    router: APIRouter,
    at: str,
    access: Any,
    *,
    invite: type[ServiceRequest[Any]],
    changes: Operations,
    show_all: Handler,
    show_one: Handler,
    after: Mapping[str, str],
) -> None:
    """Register the form routes of the member list at URL `at` and of each member's page.

    `after` maps an action to its redirect target; the default is the member's page.
    """

    @router.post(f"{at}/inviter")
    @on_refusal(show_all)
    async def invite_member(request: Request, caller: Annotated[Caller, access]) -> Response:
        """Email an invitation. The response does not reveal whether the account exists."""
        await _perform(request, caller, invite)
        return redirect(f"{at.format(**request.path_params)}?invitert=1#invitasjoner")

    @router.post(f"{at}/invitasjoner/{{invitation_id}}/{{what}}")
    @on_refusal(show_all)
    async def change_invitation(
        request: Request, caller: Annotated[Caller, access], what: str
    ) -> Response:
        """Resend or withdraw an invitation."""
        await _perform(request, caller, _find(INVITATIONS, what))
        return redirect(f"{at.format(**request.path_params)}#invitasjoner")

    @router.get(f"{at}/{{person_id}}/fjern")
    async def show_removal(
        request: Request, caller: Annotated[Caller, access], person_id: str
    ) -> Response:
        return await removal_page(request, caller, person_id)

    @router.post(f"{at}/{{person_id}}/fjern")
    @on_refusal(show_removal)
    async def remove_member(
        request: Request, caller: Annotated[Caller, access], person_id: str
    ) -> Response:
        """Revoke first, because the page that lists the keys is gone after the removal."""
        await revoke(request, caller, person_id, await read_form(request))
        await _perform(request, caller, changes["fjern"])
        return redirect(after["fjern"])

    @router.post(f"{at}/{{person_id}}/{{what}}")
    @on_refusal(show_one)
    async def change_member(
        request: Request, caller: Annotated[Caller, access], person_id: str, what: str
    ) -> Response:
        """Apply one of `changes` to a member, such as new roles or a lock."""
        await _perform(request, caller, _find(changes, what))
        page_of_person = f"{at.format(**request.path_params)}/{person_id}"
        return redirect(after.get(what, f"{page_of_person}?gjort=1"))


async def member_page(
    request: Request,
    caller: Caller,
    found: Sequence[UserRow | StaffRow],
    at: str,
    roles: Sequence[str],
) -> Response:
    """Render a member's roles, status and available actions. Raises PageNotFound."""
    if not found:
        raise PageNotFound
    done = "gjort" in request.query_params
    held = []
    if caller.actor.firm_id:
        held = (await caller.call(ListHoldings(person_id=found[0].person_id))).items
    elsewhere = [each.label for each in held if each.kind.endswith("membership")]
    return await page(
        request,
        caller,
        "shared/member.html",
        user=found[0],
        at=at,
        roles=roles,
        done=done,
        elsewhere=elsewhere,
    )


def _find(operations: Operations, what: str) -> type[ServiceRequest[Any]]:
    """Return the request type for a URL segment. Raises PageNotFound if it is unknown."""
    if what not in operations:
        raise PageNotFound
    return operations[what]


async def _perform(request: Request, caller: Caller, operation: type[ServiceRequest[Any]]) -> None:
    """Submit the operation, filling its fields from the form and the URL path."""
    form = await read_form(request)
    values = {
        "firm_id": caller.actor.firm_id,
        "roles": form.all("roles"),
        "language": form.text("language", "nb"),
        **form.texts("email", "checked", "successor_id"),
        "also_at": form.all("also_at"),
        **request.path_params,
    }
    given = {name: value for name, value in values.items() if name in operation.model_fields}
    await submit(request, caller, operation, **given)

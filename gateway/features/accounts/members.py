"""People whom an administrator invites, locks out and helps: the users of a firm, or the staff."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any

from fastapi import APIRouter, Request, Response

from gateway.platform.refusals import PageNotFound
from gateway.platform.session import Caller
from gateway.ui.forms import Handler, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from services.chassis.messages import Request as ServiceRequest
from services.identity.contract.operations import invitations, staff, users
from services.identity.contract.types.users import StaffRow, UserRow

Operations = Mapping[str, type[ServiceRequest[Any]]]
"""The last part of a form's address -> what it asks for."""
INVITATIONS: Operations = {
    "send": invitations.ResendInvitation,
    "trekk": invitations.WithdrawInvitation,
}
USERS: Operations = {
    "roller": users.ChangeUserRoles,
    "sperr": users.LockUser,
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
    """The forms of the list at an address, and those of each person's page below it.

    `after` says where a change leads when not back to the person's page.
    """

    @router.post(f"{at}/inviter")
    @on_refusal(show_all)
    async def invite_member(request: Request, caller: Annotated[Caller, access]) -> Response:
        """A link goes to the address; the page says the same whoever has it."""
        await _perform(request, caller, invite)
        return redirect(f"{at.format(**request.path_params)}?invitert=1#invitasjoner")

    @router.post(f"{at}/invitasjoner/{{invitation_id}}/{{what}}")
    @on_refusal(show_all)
    async def change_invitation(
        request: Request, caller: Annotated[Caller, access], what: str
    ) -> Response:
        """Sent again, or taken back."""
        await _perform(request, caller, _find(INVITATIONS, what))
        return redirect(f"{at.format(**request.path_params)}#invitasjoner")

    @router.post(f"{at}/{{person_id}}/{{what}}")
    @on_refusal(show_one)
    async def change_member(
        request: Request, caller: Annotated[Caller, access], person_id: str, what: str
    ) -> Response:
        """Roles, lock, unlock, remove, lost phone."""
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
    """One person: roles, state, and what can be done. Refuses PageNotFound."""
    if not found:
        raise PageNotFound
    done = "gjort" in request.query_params
    return await page(
        request, caller, "shared/member.html", user=found[0], at=at, roles=roles, done=done
    )


def _find(operations: Operations, what: str) -> type[ServiceRequest[Any]]:
    """Refuses PageNotFound."""
    if what not in operations:
        raise PageNotFound
    return operations[what]


async def _perform(request: Request, caller: Caller, operation: type[ServiceRequest[Any]]) -> None:
    """With those of its fields that stand in the form or the address."""
    form = await read_form(request)
    values = {
        "firm_id": caller.actor.firm_id,
        "roles": form.all("roles"),
        "language": form.text("language", "nb"),
        **form.texts("email", "checked"),
        **request.path_params,
    }
    given = {name: value for name, value in values.items() if name in operation.model_fields}
    await submit(request, caller, operation, **given)

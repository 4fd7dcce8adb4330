"""Operator portal pages for managing firms' users ("Brukere") and staff ("Ansatte")."""

from __future__ import annotations

import asyncio
from typing import Annotated, get_args

from fastapi import Query, Request, Response

from gateway.features.accounts.members import STAFF, USERS, add_member_forms, member_page
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import FAILURES, on_refusal, problem_for, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.identity.contract.operations.firms import GetFirm
from services.identity.contract.operations.invitations import (
    InviteStaff,
    InviteUser,
    ListInvitations,
)
from services.identity.contract.operations.staff import (
    ConfirmStaffPhoneRelease,
    ListRolesOnDay,
    ListStaff,
    ListStaffPhoneReleases,
)
from services.identity.contract.operations.users import ListUsers
from services.identity.contract.types.enums import FirmRole, StaffRole

router = operator_pages()
REGISTRAR = operator("administrator", "firm_registrar")
ADMINISTRATOR = operator("administrator")
Reader = Annotated[Caller, access_to(ListUsers, "operator")]
StaffReader = Annotated[Caller, access_to(ListStaff)]
Registrar = Annotated[Caller, REGISTRAR]
Administrator = Annotated[Caller, ADMINISTRATOR]
Search = Annotated[str, Query(max_length=100)]
Cursor = Annotated[str, Query(max_length=500)]
Invited = Annotated[str, Query(max_length=1)]


@router.get("/brukere")
async def show_users(
    request: Request, caller: Reader, q: Search = "", cursor: Cursor = ""
) -> Response:
    """List the users of all firms by name."""
    found = await caller.call(ListUsers(q=q, cursor=cursor))
    return await page(request, caller, "operator/users.html", q=q, found=found)


@router.get("/brukere/{firm_id}")
async def show_firm_users(
    request: Request, caller: Registrar, firm_id: str, invitert: Invited = ""
) -> Response:
    firm, found, invitations = await asyncio.gather(
        caller.call(GetFirm(firm_id=firm_id)),
        caller.call(ListUsers(firm_id=firm_id, limit=100)),
        caller.call(ListInvitations(firm_id=firm_id)),
    )
    return await page(
        request,
        caller,
        "operator/firm_users.html",
        firm=firm,
        found=found,
        invitations=invitations.items,
        invited=bool(invitert),
    )


@router.get("/brukere/{firm_id}/{person_id}")
async def show_user(request: Request, caller: Reader, firm_id: str, person_id: str) -> Response:
    found = (await caller.call(ListUsers(firm_id=firm_id, person_id=person_id))).items
    at = f"/brukere/{firm_id}/{person_id}"
    return await member_page(request, caller, found, at, get_args(FirmRole))


add_member_forms(
    router,
    "/brukere/{firm_id}",
    REGISTRAR,
    invite=InviteUser,
    changes=USERS,
    show_all=show_firm_users,
    show_one=show_user,
    after={"fjern": "/brukere"},
)


@router.get("/ansatte")
async def show_staff(
    request: Request,
    caller: StaffReader,
    q: Search = "",
    cursor: Cursor = "",
    invitert: Invited = "",
) -> Response:
    """List staff. An administrator also sees invitations and lost phones to confirm."""
    if not caller.actor.has("administrator"):
        found = await caller.call(ListStaff(q=q, cursor=cursor))
        return await page(request, caller, "operator/staff.html", q=q, found=found, releases=[])
    found, invitations, releases = await asyncio.gather(
        caller.call(ListStaff(q=q, cursor=cursor)),
        caller.call(ListInvitations()),
        caller.call(ListStaffPhoneReleases()),
    )
    return await page(
        request,
        caller,
        "operator/staff.html",
        q=q,
        found=found,
        invitations=invitations.items,
        invited=bool(invitert),
        releases=releases.items,
        roles=get_args(StaffRole),
    )


@router.get("/ansatte/roller")
async def show_roles_on_day(
    request: Request, caller: StaffReader, day: Annotated[str, Query(max_length=20)] = ""
) -> Response:
    """List who held which role on a day, by default today."""
    held, problem = None, None
    try:
        held = await caller.call(validate(ListRolesOnDay, {"day": day or None}))
        day = held.day.isoformat()
    except FAILURES as failure:
        problem = problem_for(caller, failure)
    template = "operator/roles_on_day.html"
    return await page(request, caller, template, problem=problem, held=held, day=day)


@router.post("/ansatte/mobiler/{release_id}/bekreft")
@on_refusal(show_staff)
async def confirm_phone_release(
    request: Request, caller: Administrator, release_id: str
) -> Response:
    """Confirm a lost-phone release as the second administrator."""
    await submit(request, caller, ConfirmStaffPhoneRelease, release_id=release_id)
    return redirect("/ansatte#mobiler")


@router.get("/ansatte/{person_id}")
async def show_staff_member(request: Request, caller: StaffReader, person_id: str) -> Response:
    found = (await caller.call(ListStaff(person_id=person_id))).items
    return await member_page(request, caller, found, f"/ansatte/{person_id}", get_args(StaffRole))


add_member_forms(
    router,
    "/ansatte",
    ADMINISTRATOR,
    invite=InviteStaff,
    changes=STAFF,
    show_all=show_staff,
    show_one=show_staff_member,
    after={"fjern": "/ansatte", "mobil": "/ansatte#mobiler"},
)

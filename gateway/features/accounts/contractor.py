"""Contractor portal pages where a firm's administrators manage its users ("Brukere")."""

from __future__ import annotations

import asyncio
from typing import Annotated, get_args

from fastapi import Query, Request, Response

from gateway.features.accounts.members import USERS, add_member_forms, member_page
from gateway.platform.session import Caller, Contractor, contractor
from gateway.ui.forms import submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.identity.contract.operations.invitations import InviteUser, ListInvitations
from services.identity.contract.operations.users import LeaveFirm, ListUsers
from services.identity.contract.types.enums import FirmRole

router = contractor_pages()
ADMINISTRATOR = contractor("firm_admin")
Administrator = Annotated[Caller, ADMINISTRATOR]


@router.get("/brukere")
async def show_users(
    request: Request,
    caller: Administrator,
    q: Annotated[str, Query(max_length=100)] = "",
    cursor: Annotated[str, Query(max_length=500)] = "",
    invitert: Annotated[str, Query(max_length=1)] = "",
) -> Response:
    """List the firm's users by name, and its invitations."""
    found, invitations = await asyncio.gather(
        caller.call(ListUsers(q=q, cursor=cursor)), caller.call(ListInvitations())
    )
    return await page(
        request,
        caller,
        "contractor/users.html",
        q=q,
        found=found,
        invitations=invitations.items,
        invited=bool(invitert),
    )


@router.get("/brukere/{person_id}")
async def show_user(request: Request, caller: Administrator, person_id: str) -> Response:
    found = (await caller.call(ListUsers(person_id=person_id))).items
    return await member_page(request, caller, found, f"/brukere/{person_id}", get_args(FirmRole))


add_member_forms(
    router,
    "/brukere",
    ADMINISTRATOR,
    invite=InviteUser,
    changes=USERS,
    show_all=show_users,
    show_one=show_user,
    after={"fjern": "/brukere"},
)


@router.post("/min-side/forlat-foretak")
async def leave(request: Request, caller: Contractor) -> Response:
    """Remove the caller from their active firm, which ends their sessions."""
    await submit(request, caller, LeaveFirm)
    return redirect("/logg-inn")

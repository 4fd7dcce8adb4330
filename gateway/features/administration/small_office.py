"""The settings with which two people can run a utility."""

from __future__ import annotations

import asyncio
from typing import get_args

from gateway.platform.session import Caller
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.types.catalogue import CaseTypeSummary
from services.chassis.messages import FieldError, InvalidRequest
from services.identity.contract.operations.invitations import InviteStaff
from services.identity.contract.operations.staff import ChangeStaffRoles, ListStaff
from services.identity.contract.types.enums import StaffRole

ROLES: list[StaffRole] = [each for each in get_args(StaffRole) if each != "auditor"]


async def decision_types(caller: Caller) -> list[CaseTypeSummary]:
    """Return the case types in which a decision is proposed and then approved."""
    catalogue = await caller.call(ListCaseTypes(utility=caller.utility, not_offered=True))
    return [each for each in catalogue.items if each.has_approval]


async def share_all_roles(caller: Caller, invitation: InviteStaff) -> None:
    """Give the caller and a colleague every working role. A new colleague is invited."""
    own, found = await asyncio.gather(
        caller.call(ListStaff(person_id=caller.actor.user_id)),
        caller.call(ListStaff(q=invitation.email[:100])),
    )
    colleagues = [each for each in found.items if each.email.lower() == invitation.email.lower()]
    if any(each.person_id == caller.actor.user_id for each in colleagues):
        raise InvalidRequest(errors=[FieldError(field="email", code="own_address")])
    if not colleagues:
        await caller.call(invitation)
    for step, each in enumerate([*colleagues, *own.items]):
        change = ChangeStaffRoles(person_id=each.person_id, roles=sorted({*each.roles, *ROLES}))
        await caller.call(change, step=str(step))

"""Approvers who are away, and who stands in."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.absences import AddAbsence, EndAbsence, ListAbsences
from services.cases.contract.types.absences import Absences

router = resource("operator: absences", *WRITES)
Approver = Annotated[Caller, operator("approver", "administrator")]


@router.get("/operator/absences", summary="Approvers who are away, and their stand-ins")
async def list_absences(caller: Approver) -> Absences:
    return await caller.call(ListAbsences())


@router.post("/operator/absences", summary="An approver is away, and another stands in")
async def add_absence(
    caller: Approver, request: Annotated[AddAbsence, from_body(AddAbsence)]
) -> Absences:
    return await caller.call(request)


@router.delete("/operator/absences/{person_id}", summary="They are back")
async def end_absence(caller: Approver, person_id: PathId) -> Absences:
    return await caller.call(EndAbsence(person_id=person_id))

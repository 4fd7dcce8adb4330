"""Staff API routes for approvers' absences and substitutes."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.absences import AddAbsence, EndAbsence, ListAbsences
from services.cases.contract.types.absences import Absences

router = resource("operator: absences", *WRITES)


@router.get("/operator/absences", summary="List absent approvers and their substitutes")
async def list_absences(caller: Annotated[Caller, access_to(ListAbsences)]) -> Absences:
    return await caller.call(ListAbsences())


@router.post("/operator/absences", summary="Register an approver's absence and substitute")
async def add_absence(
    caller: Annotated[Caller, access_to(AddAbsence)],
    request: Annotated[AddAbsence, from_body(AddAbsence)],
) -> Absences:
    return await caller.call(request)


@router.delete("/operator/absences/{person_id}", summary="End an approver's absence")
async def end_absence(
    caller: Annotated[Caller, access_to(EndAbsence)], person_id: PathId
) -> Absences:
    return await caller.call(EndAbsence(person_id=person_id))

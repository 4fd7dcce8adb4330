"""Staff API routes for a utility's rules, such as its go-live time and case transfer policy."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.rules import GetRules, SetRules
from services.cases.contract.types.rules import RulesView

router = resource("operator: rules", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/rules", summary="Get the utility's rules")
async def get_rules(caller: Staff) -> RulesView:
    return await caller.call(GetRules(utility=caller.utility))


@router.patch("/operator/rules", summary="Update the utility's rules; omitted fields are unchanged")
async def set_rules(
    caller: Annotated[Caller, access_to(SetRules)],
    request: Annotated[SetRules, from_body(SetRules)],
) -> RulesView:
    return await caller.call(request)

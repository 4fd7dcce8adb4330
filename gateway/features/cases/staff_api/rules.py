"""Staff API routes for a utility's rules, such as its go-live time and case transfer policy."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.rules import GetRules, SetRules
from services.cases.contract.types.rules import RulesView

router = resource("operator: rules", *WRITES)
Staff = Annotated[Caller, operator()]

router.forward("PATCH", "/operator/rules", SetRules)


@router.get("/operator/rules", summary="Get the utility's rules")
async def get_rules(caller: Staff) -> RulesView:
    return await caller.call(GetRules(utility=caller.utility))

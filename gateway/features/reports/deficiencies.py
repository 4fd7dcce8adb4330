"""The chapter on what deficiency letters ask for."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.deficiencies import GetDeficiencyStatistics
from services.cases.contract.types.deficiencies import DeficiencyStatistics
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.reports import CaseReport


@dataclass(frozen=True)
class Deficiencies:
    """The counts, and the latest step titles by case type and step key."""

    counted: DeficiencyStatistics
    steps: dict[tuple[str, str], Texts]


async def deficiencies_of(caller: Caller, report: CaseReport) -> Deficiencies:
    """Count the deficiencies of the report's period. Unavailable types have no step titles."""
    counted = await caller.call(GetDeficiencyStatistics(since=report.since, until=report.until))
    found = await asyncio.gather(
        *(
            or_none(caller.call(GetCaseType(utility=caller.utility, code=code, not_offered=True)))
            for code in {row.type for row in counted.items}
        )
    )
    steps = {(each.code, step.key): step.title for each in found if each for step in each.steps}
    return Deficiencies(counted, steps)

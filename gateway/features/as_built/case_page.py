"""The comparison that a case page shows."""

from __future__ import annotations

from typing import Any

from gateway.features.as_built.comparison import as_built_of
from gateway.platform.session import Caller
from services.cases.contract.types.case import CaseView


async def load(caller: Caller, case: CaseView) -> dict[str, Any]:
    return {"as_built": await as_built_of(caller, case)}

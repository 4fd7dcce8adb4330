"""How a closed case ended."""

from __future__ import annotations

from typing import Literal

from pydantic import BaseModel, ConfigDict

from services.cases.contract.types.enums import Status

EndingKind = Literal["closed", "not_accepted", "permit_ended"]
"""`not_accepted` is a notice that was closed instead of being accepted."""


class Ending(BaseModel):
    """It is stored when the case closes, remains during an appeal, and goes when it reopens."""

    model_config = ConfigDict(frozen=True)

    kind: EndingKind
    status_before: Status

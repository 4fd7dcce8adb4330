"""Requests about exemptions from a freeze window."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.exemptions import ExemptionView
from services.chassis.messages import Command, Lines, Nothing, OneLine, staff
from services.chassis.norway import Instant, Orgnr


class GrantExemption(Command[ExemptionView]):
    """Exempt one firm or one case from a freeze window.

    Give exactly one of `orgnr`, `case_id` and `number`. Raises FreezeNotFound, CaseNotFound,
    ActionNotOpen if the freeze has ended, BadInterval if `ends_at` is outside it, and
    FirmCannotTakePart if the firm is not approved at this utility.
    """

    access = staff("approver", "zone_operator")
    cannot_conflict = "It only adds something."

    freeze_id: str
    orgnr: Orgnr | None = None
    case_id: str | None = None
    number: Annotated[str, Field(max_length=40), OneLine] | None = None
    """The case number shown to users."""
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    ends_at: Instant | None = None
    """End of the exemption; defaults to the end of the freeze window, and cannot be later."""


class RevokeExemption(Command[Nothing]):
    """Revoke a freeze exemption. Raises ExemptionNotFound."""

    access = staff("approver", "zone_operator")

    exemption_id: str

"""What a utility has chosen where utilities differ."""

from __future__ import annotations

from pydantic import Field

from services.cases.contract.types.duties import DutyCode
from services.cases.contract.types.rules import FormAddress, RulesView, TransferPolicy, TypeCode
from services.chassis.messages import Edit, Query
from services.chassis.norway import Instant


class GetRules(Query[RulesView]):
    """The utility's choices (public: everybody may know when it opens)."""

    utility: str


class SetRules(Edit[RulesView]):
    """An administrator sets them; what is not named stays. `opens_at` moves until it has passed.

    The system sets up a utility with them, in whatever past, and changes nothing that stands.
    Refuses BadInterval for an opening that has been, or a new one in the past, and Overtaken.
    """

    utility: str = ""
    """Named by the system; others set their own utility's."""
    opens_at: Instant | None = None
    transfer: TransferPolicy | None = None
    duty_forms: dict[DutyCode, FormAddress] | None = Field(default=None, max_length=20)
    """All of them: one that is left out is gone."""
    not_offered: list[TypeCode] | None = Field(default=None, max_length=200)
    """All of them: one that is left out is offered."""

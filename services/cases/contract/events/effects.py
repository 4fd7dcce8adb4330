"""The event about other cases' effects on a case."""

from __future__ import annotations

from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.effects import CaseEffect, EffectNews


class CaseAffected(CaseEvent):
    """What other cases, or staff, do to this case has changed. It carries the whole new state."""

    unaudited: ClassVar[frozenset[str]] = frozenset(
        {"effects", "news", "replaced", "zone_code", "zone_email"}
    )
    effects: list[CaseEffect]
    news: list[EffectNews]
    replaced: dict[str, str] = {}
    """The id of each drawing that a revision has replaced, mapped to that of its next version."""
    zone_code: str = ""
    """The case's zone, if it has orders to carry out on the case."""
    zone_email: str = ""

    @property
    def shared_ids(self) -> list[str]:
        """The ids of the other cases' documents that every firm on this case may open."""
        drawings = [x.document_id for each in self.effects for x in each.drawings]
        return [*drawings, *(each.letter_id for each in self.effects if each.letter_id)]

"""The handling rounds that each figure of the statistics counts.

The report counts these selections and the case list filters on them, so the two cannot disagree.
They take the bind parameters `utility`, `since` and `until`.
"""

from __future__ import annotations

from typing import Any, get_args

from sqlalchemy import ColumnElement, Date, Select, bindparam, select, true

from services.cases.contract.types.enums import Figure, HandlingStage
from services.cases.model import HandlingRound
from services.cases.store.access import UTILITY
from services.cases.store.stages import ANSWERED

STAGES: tuple[HandlingStage, ...] = get_args(HandlingStage)
_SINCE, _UNTIL = (bindparam(name, type_=Date) for name in ("since", "until"))
_ROUNDS = select(HandlingRound.case_id).where(HandlingRound.utility == UTILITY)

AMONG_ANSWERED: dict[Figure, ColumnElement[bool]] = {
    "answered": true(),
    "after_deadline": ANSWERED.c.within_deadline.is_(False),
    **{stage: ANSWERED.c[stage] > 0 for stage in STAGES},
}
"""The figures that are conditions on `ANSWERED`."""
_STARTED = _ROUNDS.where(HandlingRound.started_on <= _UNTIL)
PARTS: dict[Figure, tuple[Select[Any], ...]] = {
    "received": (_STARTED.where(HandlingRound.started_on >= _SINCE),),
    "backlog": (
        _STARTED.where(HandlingRound.ended_on.is_(None)),
        _STARTED.where(HandlingRound.ended_on > _UNTIL),
    ),
    **{name: (select(ANSWERED.c.case_id).where(each),) for name, each in AMONG_ANSWERED.items()},
}
"""The case ids of each figure's rounds, in disjoint parts that each have an index."""

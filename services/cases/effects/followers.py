"""The effect that a case has, given how far it has come."""

from __future__ import annotations

from typing import Any

from services.cases.case import drawings, letter_summary
from services.cases.case.guarded import GuardedCase
from services.cases.contract.types.effects import CaseEffect
from services.cases.contract.types.parties import CaseLink
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.withheld import Withheld
from services.cases.effects import store


def effect_now(follower: GuardedCase) -> CaseEffect | None:
    """Return the follower's present effect. One that is withdrawn or has lapsed has none."""
    row, effect = follower.row, follower.effect
    link = CaseLink(case_id=row.id, number=row.number)
    facts: dict[str, Any] = {
        "effect": effect,
        "case": link,
        "type_title": row.type_title,
        "at": row.decided_at or row.submitted_at,
        "round": len(row.earlier_decisions),
    }
    if effect in ("replaces", "ends"):
        return CaseEffect(**facts, state="applies") if _takes_over(follower) else None
    if row.status in BEING_HANDLED:
        return CaseEffect(**facts, state="waiting")
    if row.decision:
        facts["letter_id"] = store.find_decision_letter(follower.work.session, row)
    if not row.is_granted:
        is_refused = row.decision is not None and row.status != "lapsed"
        return CaseEffect(**facts, state="refused") if is_refused else None
    if effect == "amends":
        own = drawings.submitted(follower)
        facts["drawings"] = [each.model_copy(update={"revised_by": link}) for each in own]
        facts["replaces"] = drawings.replaces(follower)
    if row.decision:
        facts |= row.decision.model_dump(include={"conditions", "undocumented"})
    own_label = follower.type.fields[follower.type.case_field].label
    facts["answers"] = [each for each in letter_summary.answers(follower) if each[0] != own_label]
    return (row.withheld or Withheld()).mask(CaseEffect(**facts, state="applies"), "nb")


def _takes_over(follower: GuardedCase) -> bool:
    """A permit is replaced by an approval, unless its work is called off, and ended by the work."""
    row = follower.row
    if not row.is_granted or follower.work_terms is None:
        return row.is_granted
    is_closed, is_done = row.work_status == "closed", row.completed_on is not None
    if follower.effect == "ends":
        return is_closed and is_done
    return not is_closed or is_done or row.closed_from is not None

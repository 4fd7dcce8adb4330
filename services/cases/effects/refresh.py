"""Derives what other cases do to a case, and brings the case in line with that."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, get_args

from services.cases.case import completion_letter, drawings, obligations
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.questions import list_ending_with
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.effects import CaseAffected
from services.cases.contract.types.effects import CaseEffect, EffectNews
from services.cases.contract.types.enums import EffectStage, Stage
from services.cases.contract.types.records import CaseRecord
from services.cases.domain.effects import Effects, revise
from services.cases.domain.transitions.base import TO_BE_BUILT
from services.cases.effects import store
from services.cases.effects.followers import effect_now
from services.cases.model import Case
from services.cases.orders.locked_order import LockedOrder
from services.chassis.messages import Actor

_ENDED = ("replaced", "ended")


def refresh(case: LockedCase, record: CaseRecord | None = None) -> None:
    """Derive the effects on a locked case, and publish `CaseAffected` if anything has changed.

    It is safe to repeat. `record` is the journal's record of the action by staff that caused it.
    """
    row, before, was = case.row, case.row.effects, case.row.stage
    system = lock_as_system(case.work, row)
    system.after_approval = case.after_approval  # it caches the obligations
    derive(system)
    if was is None or was in get_args(EffectStage):
        row.stage = _stage(system)
    closes = _follow_permit(system, was)
    news = list(_news(row, before, was))
    if news or record or closes or row.effects.current != before.current:
        publish(system, news, record, by=case.actor if record else system.actor)
    if closes:
        LockedOrder.end_all(system, "")
    if _in_letter(row.effects) != _in_letter(before):
        completion_letter.replace(system)


def derive(case: LockedCase) -> None:
    change(case.row, current=list(_effects(case)))


def publish(case: LockedCase, news: list[EffectNews], record: CaseRecord | None, by: Actor) -> None:
    row = case.row
    for each in news:
        case.note(f"effect_{each}", {})
    row.version += 1
    case.update_turn()
    case.emit(
        CaseAffected,
        actor=by,
        effects=row.effects.current,
        news=news,
        replaced=revise(drawings.submitted(case), row.effects.revisions)[1],
        zone_code=(row.zone or "") if list_ending_with(case) else "",
        zone_email=case.zone.email if case.zone else "",
        record=record,
    )


def change(row: Case, **facts: Any) -> None:
    row.stored_effects = row.effects.model_copy(update=facts)


def _effects(case: LockedCase) -> Iterator[CaseEffect]:
    row, stored = case.row, case.row.effects
    for each in store.list_followers(case.work.session, row):
        follower = GuardedCase(case.work, each)
        is_named = each.form.get(follower.type.case_field) == row.number  # it can be corrected
        if is_named and (effect := effect_now(follower)):
            valid = [x for x in effect.drawings if x.document_id not in stored.superseded]
            yield effect.model_copy(
                update={"is_released": effect.key in stored.released, "drawings": valid}
            )
    if stored.ended and stored.ended.round == len(row.earlier_decisions) and row.is_granted:
        yield stored.ended


def _stage(case: LockedCase) -> EffectStage | None:
    row = case.row
    if row.is_granted and (ending := row.effects.ending):
        return "replaced" if ending.effect == "replaces" else "ended"
    is_to_be_built = (row.closed_from or row.work_status) in TO_BE_BUILT
    return (
        "held"
        if row.effects.holds and row.is_granted and is_to_be_built and case.work_terms
        else None
    )


def _follow_permit(case: LockedCase, was: Stage | None) -> bool:
    """End or restore the obligations and the unfinished work. Return whether the case is closed."""
    row, closed_from = case.row, case.row.closed_from
    if row.stage in _ENDED:
        closes = row.work_status in TO_BE_BUILT
        if closes:
            case.apply("close_ended", ending="permit_ended")
        obligations.drop_open(case, lambda terms: not terms.outlives_permit)
        return closes
    if was in _ENDED and row.is_granted:
        obligations.restore(case)
        if closed_from:
            case.apply("reopen_ended", outcome=closed_from)
    return False


def _news(row: Case, before: Effects, was: Stage | None) -> Iterator[EffectNews]:
    now, is_running = row.effects, row.work_status in TO_BE_BUILT
    if row.stage in _ENDED and row.stage != was:
        yield "replaced" if row.stage == "replaced" else "ended"
    elif was in _ENDED and row.stage not in _ENDED and row.is_granted:
        yield "restored"
    if row.stage == "held" and (was != "held" or _keys(now.holds) != _keys(before.holds)):
        yield "held"
    elif was == "held" and row.stage is None and is_running:
        yield "released"
    if (
        _keys(now.revisions) != _keys(before.revisions)
        and row.is_granted
        and row.status != "closed"
    ):
        yield "drawings"
    elif _conditions(now) != _conditions(before) and row.is_granted and row.status != "closed":
        yield "conditions"


def _conditions(effects: Effects) -> list[str]:
    return [text for each in effects.current for text in (*each.conditions, *each.undocumented)]


def _in_letter(effects: Effects) -> tuple[list[str], list[str]]:
    """Return what a completion letter says of the dispensations and the approved revisions."""
    stated = [x for x in effects.current if x.effect == "holds" or x in effects.revisions]
    return _keys(stated), [text for each in stated for text in each.conditions]


def _keys(effects: list[CaseEffect]) -> list[str]:
    return [each.key for each in effects]

"""The steps of either case after which an effect is derived again."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Plugin
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.effects import CaseAffected
from services.cases.effects import store
from services.cases.effects.refresh import refresh
from services.cases.model import Case
from services.cases.store import cases
from services.chassis.messages import Event, Question


class CaseEffects(Plugin):
    """Keeps the effects on a case current."""

    def on_form_changed(self, case: LockedCase, before: dict[str, Any]) -> None:
        number = before.get(case.type.case_field) if case.effect else None
        if number and number != case.row.form.get(case.type.case_field):
            _refresh_other(case, cases.find_named(case.work.session, case.row.utility, number))

    def on_event(self, case: LockedCase, event: Event) -> None:
        has_effects = case.row.effects.current or case.row.effects.ended
        if has_effects and not isinstance(event, CaseAffected):
            refresh(case)
        if main := case.main_case:
            _refresh_other(case, main.row)

    def questions(self, case: GuardedCase, action: str) -> list[Question]:
        is_ending = action in ("approve_documentation", "close") and case.row.is_granted
        return [Question("not_granted", is_ending and [x.key for x in case.row.effects.holds])]


def _refresh_other(case: LockedCase, row: Case | None) -> None:
    if row is not None:
        store.lock(case.work.session, row)
        refresh(lock_as_system(case.work, row))

"""Charging for a case when its handling ends."""

from __future__ import annotations

from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.case.plugins import Change, Plugin
from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.events.decisions import DecisionEvent
from services.cases.contract.events.deficiencies import SupplementSent
from services.cases.contract.events.life import RegistrationCorrected
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.fees import charges
from services.chassis.messages import Event

_NEW_PAYER = "Navn eller adresse er rettet"


class Fees(Plugin):
    """Charges or credits the case's fee, and states it in the decision."""

    def on_transition(self, case: LockedCase, change: Change) -> None:
        row = case.row
        if row.is_ex_officio or change.before not in BEING_HANDLED or row.status in BEING_HANDLED:
            return
        if change.action == "cancel_registration":
            charges.credit_case(case.work, row, case.last_step.facts["reason"])
        elif row.stage != "not_accepted":
            charges.charge_case(case.work, row, change.at)

    def on_event(self, case: LockedCase, event: Event) -> None:
        if (
            isinstance(event, RegistrationCorrected | SupplementSent)
            and case.row.applicant.is_person
        ):
            charges.follow_person(case.work, case.row, _NEW_PAYER)

    def event_fields(self, case: GuardedCase, event: type[CaseEvent]) -> dict[str, Any]:
        if issubclass(event, DecisionEvent):
            return {"fee": charges.due_for(case.work.session, case.row)}
        return {}

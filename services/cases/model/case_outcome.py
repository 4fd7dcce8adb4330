"""What a case's row says about its decision, and whether that is in force."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING

from sqlalchemy.orm import Mapped

from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.effects import CaseEffect
from services.cases.contract.types.enums import Stage, Status
from services.cases.domain.deadlines import local_day
from services.cases.domain.effects import Effects
from services.cases.domain.endings import Ending
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.transitions.base import APPROVED, IN_FORCE
from services.chassis.norway import add_months

_NO_EFFECTS = Effects()


class CaseOutcome:
    """A mixin of `Case`, which maps the columns."""

    if TYPE_CHECKING:
        status: Mapped[Status]
        stage: Mapped[Stage | None]
        decision: Mapped[DecisionView | None]
        earlier_decisions: Mapped[list[DecisionView]]
        appeal: Mapped[AppealView | None]
        appeal_notice: Mapped[str | None]
        completed_on: Mapped[date | None]
        stored_effects: Mapped[Effects | None]
        ending: Mapped[Ending | None]

    @property
    def effects(self) -> Effects:
        """What other cases do to this one; `effects/refresh.py` keeps it current."""
        return self.stored_effects or _NO_EFFECTS

    @property
    def closed_from(self) -> Status | None:
        """The status that the case had, if it was closed because its permit ended."""
        ending = self.ending
        return ending.status_before if ending and ending.kind == "permit_ended" else None

    @property
    def has_decision(self) -> bool:
        return self.decision is not None

    @property
    def is_granted(self) -> bool:
        """Whether the case is approved or accepted, and that has not been set aside."""
        if self.status not in IN_FORCE:
            return False
        return self.decision.outcome in APPROVED if self.decision else self.stage != "not_accepted"

    @property
    def unsettled_refusal(self) -> CaseEffect | None:
        """The refused dispensation that holds the work, or that came after it was done."""
        refusal, done_on = self.effects.refusal, self.completed_on
        is_later = refusal and done_on and self.is_granted and done_on <= local_day(refusal.at)
        return refusal if is_later or self.stage == "held" else None

    @property
    def is_reversed(self) -> bool:
        """Whether the utility has reversed its decision, and not yet made a new one."""
        last = self.earlier_decisions[-1].reversal if self.earlier_decisions else None
        return (
            bool(last and last.ground and not last.is_overturned) and self.status in BEING_HANDLED
        )

    @property
    def is_completed(self) -> bool:
        """Whether the case is closed and its work was reported as completed."""
        return self.status == "closed" and self.completed_on is not None

    @property
    def work_status(self) -> Status:
        """The status of the work, which during an appeal is the status before the appeal."""
        if self.status == "appealed" and self.appeal:
            return self.appeal.status_before
        return self.status

    @property
    def may_be_appealed(self) -> bool:
        """Whether the case has an appealable decision, regardless of the appeal deadline."""
        return self.appeal_until is not None

    @property
    def decided_at(self) -> datetime | None:
        return self.decision.decided_at if self.decision else None

    def is_decision_old(self, now: datetime) -> bool:
        """Return whether more than a year has passed since the decision."""
        return add_months(local_day(self.decided_at or now), 12) < local_day(now)

    @property
    def appeal_until(self) -> datetime | None:
        """The applicant's deadline for an appeal against the decision."""
        return self.decision.appeal_until if self.decision else None

    @property
    def awaits_notice(self) -> bool:
        """Whether the decision has yet to be posted, so that its appeal period has not begun."""
        return self.may_be_appealed and self.appeal_notice == ""

"""What follows when a decision is set aside, whether on appeal or by reversal."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.contract.events.case_event import CaseEvent
from services.cases.orders.locked_order import LockedOrder


def annul(case: LockedCase, event: type[CaseEvent], reason: str, **facts: Any) -> None:
    """Set the decision aside after the transition, publish `event` and cancel the pending orders.

    The plugins react to the transition and the event: owners, repair orders, meters and effects.
    The fee stays, and is not charged again.
    """
    case.set_decision_aside()
    case.mark_unread_for_staff()
    case.emit(event, reason=reason, **facts)
    LockedOrder.end_all(case, reason)

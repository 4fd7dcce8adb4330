"""Find a new officer for an incident whose officer has lost the right to it."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.delivery.messages.catalogue import word
from services.notify.incidents.colleagues import Officer, ask_to_take_over
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.pager import cancel_calls
from services.notify.on_call.rules.escalation import NO_PHONE_RETRY, step_at
from services.notify.on_call.store import escalation


def release(work: Work, row: Incident) -> None:
    """Leave the locked incident without an officer, and start escalating again."""
    row.acknowledged_by = row.acknowledged_by_id = row.acknowledged_phone = None
    row.rung_steps = 0
    ask_next(work, row)


def ask_next(work: Work, row: Incident) -> None:
    """Ask the next phone of the escalation plan to take over. The work's state is unchanged."""
    steps = escalation.rounds(work.session, [row.utility], work.now)[row.utility, row.severity]
    step = None if row.part_of else step_at(steps, row.rung_steps)
    if step is None:
        row.escalate_at = None if steps or row.part_of else work.now + NO_PHONE_RETRY
        return
    row.escalate_at, row.rung_steps = work.now + step.wait, row.rung_steps + 1
    row.asked_phone = step.phone
    cancel_calls(work, [row.reference])  # to a colleague who was asked earlier
    name = Officer.with_phone(work, row.utility, step.phone).name
    LockedIncident(work, row).note("ask_colleague", name, by="")
    ask_to_take_over(work, row, step.phone, word("colleague", "nb"))

"""Page the person on call about incidents by call and SMS, within each phone's rate limits."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Literal

from services.chassis import tracing
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.wake import wake
from services.notify.contract.events.incidents import PageAccepted
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery import links
from services.notify.delivery.enqueue import LANES, send
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.rules.call_limits import (
    BATCH_DELAY,
    RATE_WINDOW,
    call_order,
    free_at,
    has_own_sms,
    is_batched,
)
from services.notify.delivery.store import phone_use
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import escalations, incidents
from services.notify.incidents.store.calls import ringing_calls
from services.notify.incidents.texts import gathered_values, page_values
from services.notify.on_call.rules.escalation import (
    AFTER_A_CALL,
    ESCALATE_AFTER,
    NO_PHONE_RETRY,
    EscalationStep,
    step_at,
)
from services.notify.on_call.store import escalation

log = logger(__name__)
Rounds = Mapping[tuple[str, int], Sequence[EscalationStep]]
"""The current escalation sequences, by utility and severity."""


def new_incident(work: Work, report: EmergencyReport) -> Incident:
    return Incident(
        reference=report.reference,
        utility=report.utility,
        reported_at=report.reported_at,
        severity=report.severity,
        report=report.model_dump(mode="json"),
        source=report.source,
        source_count=report.source_count,
        state=incidents.OPEN,
        rung_steps=0,
        texted_steps=0,
        facts={},
        outage_ids=[],
        traceparent=tracing.traceparent(),
        created_at=work.now,
    )


def page_first(work: Work, incident: Incident) -> None:
    """Send an incident's first page now, or schedule it if the report is batched or
    rate-limited.
    """
    if is_batched(incident.source_count):
        incident.escalate_at = work.now + BATCH_DELAY
    else:
        incident.escalate_at = work.now
        page(work, [incident])


def note_first_page(work: Work, incident: Incident) -> None:
    """Record that the first page was made elsewhere, and schedule escalation to the next phone."""
    round_ = escalation.rounds(work.session, [incident.utility], work.now)
    ring = step_at(round_[incident.utility, incident.severity], 0)
    incident.rung_steps = incident.texted_steps = 1
    incident.escalate_at = work.now + (ring.wait if ring else ESCALATE_AFTER[incident.severity])


def page(work: Work, waiting: Sequence[Incident]) -> int:
    """Queue an SMS per incident and one call per phone and utility, within the rate limits.

    Returns the number of incidents paged; the others stay due for the next call.
    """
    utilities = {each.utility for each in waiting}
    rounds = escalation.rounds(work.session, utilities, work.now)
    due: defaultdict[tuple[str, str], list[Incident]] = defaultdict(list)
    for incident in waiting:
        round_ = rounds[incident.utility, incident.severity]
        if ring := step_at(round_, incident.rung_steps):
            due[ring.phone, incident.utility].append(incident)
        else:
            log.error("no_phone_to_page", reference=incident.reference, step=incident.rung_steps)
            incident.escalate_at = None if round_ else work.now + NO_PHONE_RETRY
    return sum(
        _page_phone(work, phone, due[phone, utility], rounds) for phone, utility in sorted(due)
    )


def _page_phone(work: Work, phone: str, due: list[Incident], rounds: Rounds) -> int:
    phone_use.lock(work.session, phone)
    since = work.now - RATE_WINDOW
    due.sort(
        key=lambda x: (
            is_batched(x.source_count),
            _is_repeat(x),
            call_order(x.source_count, x.reported_at),
        )
    )
    new = _own_texts(work, phone, due)
    texted = [each for each in due if _is_only_texted(each, rounds)]
    for incident in texted:
        _schedule_next_step(work, incident, rounds)
    if to_call := [each for each in due if each not in texted]:
        calls = [
            *phone_use.calls(work.session, phone, since),
            *phone_use.planned_calls(work.session, phone, since),
        ]
        if free_at(to_call[0].source_count, calls, is_repeat=_is_repeat(to_call[0])) is None:
            new = _call(work, phone, to_call, rounds) + new  # the call is sent first
        else:
            due = texted
    send(work, new)
    return len(due)


def _is_repeat(incident: Incident) -> bool:
    """Return whether a phone has been paged about the incident at an earlier step."""
    return incident.rung_steps > 0 and incident.paged_at is not None


def _current_step(incident: Incident, rounds: Rounds) -> EscalationStep:
    """Return the incident's current escalation step. The caller has checked that one exists."""
    round_ = rounds[incident.utility, incident.severity]
    return round_[incident.rung_steps % len(round_)]


def _is_only_texted(incident: Incident, rounds: Rounds) -> bool:
    """Return whether the current step is SMS-only and the incident already has its own SMS."""
    return not _current_step(incident, rounds).calls and incident.texted_steps > incident.rung_steps


def _schedule_next_step(work: Work, incident: Incident, rounds: Rounds) -> None:
    """Advance the incident to its next step, due when the current step's wait is over."""
    incident.escalate_at = work.now + _current_step(incident, rounds).wait
    incident.rung_steps += 1


def _own_texts(work: Work, phone: str, due: Sequence[Incident]) -> list[NewDelivery]:
    """Build an SMS for each incident that has none at this step and is not batched."""
    sent = phone_use.texts(work.session, phone, work.now - RATE_WINDOW)
    new: list[NewDelivery] = []
    for incident in due:
        needs_sms = incident.texted_steps <= incident.rung_steps
        if needs_sms and has_own_sms(
            incident.source_count, sent + len(new), is_repeat=_is_repeat(incident)
        ):
            incident.texted_steps = incident.rung_steps + 1
            new.append(_delivery(work, phone, incident, "sms", _values(incident)))
    return new


def _call(work: Work, phone: str, due: Sequence[Incident], rounds: Rounds) -> list[NewDelivery]:
    """Build one call, led by the first incident, and one SMS for the incidents without their
    own.
    """
    lead = due[0]
    waits = {
        severity: ring.wait
        for (utility, severity), round_ in rounds.items()
        if utility == lead.utility and (ring := step_at(round_, lead.rung_steps))
        if ring.phone == phone
    }
    known = [each.reference for each in due]
    joined = escalations.join_call(work.session, lead, known, waits, work.now)
    values, more = _values(lead), len(due) - 1 + joined
    new = [_delivery(work, phone, lead, "call", {**values, "more": str(more)})]
    needs_sms = [each for each in due if each.texted_steps <= each.rung_steps]
    count = len(needs_sms) + joined
    if count == 1 and needs_sms:
        new.append(_delivery(work, phone, needs_sms[0], "sms", _values(needs_sms[0])))
    elif count:
        named = EmergencyReport.model_validate((needs_sms or due)[0].report)
        gathered = gathered_values(
            named, count if needs_sms else count + 1, links.incident(named.reference)
        )
        new.append(_delivery(work, phone, lead, "sms", gathered, message="incidents_gathered"))
    for incident in due:
        incident.called_with, incident.called_at = lead.reference, work.now
        _schedule_next_step(work, incident, rounds)
    return new


def page_accepted(work: Work, row: Delivery) -> None:
    """Publish `PageAccepted` once per incident, so that the lifeline cancels its own call.

    An accepted SMS counts too while the call is delayed by the rate limit.
    """
    if row.subject is None:
        return
    by_call = row.channel == "call"
    if paged := escalations.note_paged(work.session, row.subject, work.now, by_call=by_call):
        first, *also = paged
        event = PageAccepted(reference=first, channel=row.channel, at=work.now, also=also)
        work.emit(event, utility=row.utility)


def page_failed(work: Work, row: Delivery) -> None:
    """Escalate to the next phone immediately, because this one was not reached.

    A failed SMS escalates only if no call accompanied it.
    """
    if row.subject is not None:
        text_of = row.created_at if row.channel == "sms" else None
        escalations.escalate_early(work.session, row.subject, work.now, text_of=text_of)


def call_ended(work: Work, row: Delivery) -> None:
    """Escalate critical incidents early when a call ends without an acknowledgement."""
    if row.channel != "call" or row.subject is None:
        return
    if not escalations.is_taken_by(work.session, row.subject, row.recipient, row.created_at):
        at = work.now + AFTER_A_CALL
        escalations.escalate_early(work.session, row.subject, at, only_critical=True)


def note_answered(work: Work, reference: str, phone: str) -> None:
    """Mark the phone's call as answered after a key press, without waiting for the callback."""
    for call in ringing_calls(work.session, [reference]):
        if call.recipient == phone:
            call.state, call.execute_after = "delivered", None


def cancel_calls(work: Work, references: Collection[str]) -> None:
    """Cancel unanswered calls about these incidents, unless they cover another that is still open.

    The calls are made due again, and the emergency queue's worker ends them as unwanted.
    """
    ringing = ringing_calls(work.session, references)
    unwanted = [each for each in ringing if not is_wanted(work, each)]
    for call in unwanted:
        call.execute_after = work.now
    if unwanted:
        work.after_commit.append(lambda: wake(LANES["emergency"], len(unwanted)))


def is_wanted(work: Work, row: Delivery) -> bool:
    """Return False once all of a page's incidents are acknowledged; True for any other delivery."""
    return row.subject is None or escalations.waits_for(work.session, row.subject, row.recipient)


def _values(incident: Incident) -> dict[str, str]:
    report = EmergencyReport.model_validate(incident.report)
    return page_values(report, links.incident(report.reference))


def _delivery(
    work: Work,
    phone: str,
    incident: Incident,
    channel: Literal["call", "sms"],
    values: dict[str, str],
    *,
    message: str = "incident_page",
) -> NewDelivery:
    return NewDelivery(
        cause=f"{message}:{incident.reference}:{incident.rung_steps}",
        to="on_call",
        utility=incident.utility,
        channel=channel,
        message=message,
        urgency="emergency",
        recipient=phone,
        language="nb",
        values=values,
        trace=work.trace,
        subject=incident.reference,
        traceparent=tracing.traceparent() or incident.traceparent,
    )

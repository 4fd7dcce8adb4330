"""The weekly test alarm: a test incident that pages the person on call and then the duty leader.

It is paged separately from real incidents, so that no call covers both.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Literal

from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.notify.contract.events.incidents import IncidentReported, IncidentResolved
from services.notify.contract.references import test_reference_for
from services.notify.contract.types.emergencies import EmergencyReport, Place, Reporter
from services.notify.delivery.enqueue import send
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.rules.delivery import Channel
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.pager import new_incident
from services.notify.incidents.store import escalations, incidents
from services.notify.on_call.rules.escalation import CRITICAL
from services.notify.on_call.store import escalation, roster

log = logger(__name__)
Message = Literal["test_alarm", "test_alarm_untaken"]
CHANNELS: tuple[Channel, ...] = ("call", "sms")
TEST_SEVERITY = 4
"""The severity of a test incident."""
ESCALATE_AFTER = timedelta(minutes=10)
"""How long the person on call has to acknowledge a test before the duty leader is paged."""


def begin(work: Work, utility: str, due: datetime) -> bool:
    """Start the test alarm that is due, once; skipped while a real incident is unacknowledged."""
    reference = test_reference_for(f"{utility}:{due.isoformat()}")
    known = contacts.find_utility(work.session, utility)
    has_started = work.session.get(Incident, reference) is not None
    if known is None or has_started or escalations.is_one_open(work.session, utility):
        return False
    phones = _phones(work, utility)
    if not phones:
        log.error("no_phone_to_page", reference=reference, step=0)
        return False
    report = EmergencyReport(
        reference=reference,
        utility=utility,
        reported_at=work.now,
        place=Place(text=word("test_alarm.title", "nb")),
        description=word("test_alarm.what_to_do", "nb"),
        severity=TEST_SEVERITY,
        reporter=Reporter(name=known.name, phone=phones[0], role="employee"),
    )
    if not incidents.add(work.session, new_incident(work, report)):
        return False
    work.emit(IncidentReported(reference=reference, severity=TEST_SEVERITY), utility=utility)
    incident = work.session.get_one(Incident, reference)
    incident.escalate_at = work.now + ESCALATE_AFTER
    _page(work, incident, phones[0], "test_alarm")
    return True


def page_leaders(work: Work, untaken: Sequence[Incident]) -> int:
    """Page the duty leader once about each unacknowledged test; return the number of tests."""
    for incident in untaken:
        incident.escalate_at = None
        if phones := _phones(work, incident.utility):
            _page(work, incident, phones[-1], "test_alarm_untaken")
    return len(untaken)


def close_taken(work: Work) -> int:
    """Close the acknowledged test incidents; return the number closed."""
    taken = incidents.taken_tests(work.session)
    for incident in taken:
        by = incident.acknowledged_by or ""
        note = word("test_alarm.worked", "nb")
        incidents.close(
            work.session,
            incident,
            by=by,
            cause="nothing_wrong",
            note=note,
            at=work.now,
        )
        resolved = IncidentResolved(reference=incident.reference, by=by, at=work.now)
        work.emit(resolved, utility=incident.utility)
    return len(taken)


def _phones(work: Work, utility: str) -> list[str]:
    """Return the phones that a critical incident would page now, followed by the duty leader's."""
    mobiles = contacts.mobiles_on_duty(work.session, utility)
    on_call = roster.roster(work.session, utility, work.now).phones(work.now, mobiles)
    rounds = escalation.rounds(work.session, [utility], work.now)
    phones = [ring.phone for ring in rounds[utility, CRITICAL]]
    return [*phones, on_call["leader"]] if "leader" in on_call else phones


def _page(work: Work, incident: Incident, phone: str, message: Message) -> None:
    """Queue a test call and SMS. If the phone is not reached, the test escalates immediately."""
    incident.called_with, incident.called_at = incident.reference, work.now
    incident.rung_steps = incident.texted_steps = incident.rung_steps + 1
    new = [
        NewDelivery(
            cause=f"{message}:{incident.reference}",
            to="on_call",
            utility=incident.utility,
            channel=channel,
            message=message,
            urgency="emergency",
            recipient=phone,
            language="nb",
            values={},
            trace=work.trace,
            subject=incident.reference,
        )
        for channel in CHANNELS
    ]
    send(work, new)

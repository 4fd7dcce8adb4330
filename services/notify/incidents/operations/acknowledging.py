"""Acknowledge an incident in the portal, by key press or by SMS, and hand it over."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.notify.contract.errors import ColleagueNotFound, IncidentMovedOn, IncidentNotFound
from services.notify.contract.events.incidents import IncidentAcknowledged
from services.notify.contract.operations.taking import (
    AcknowledgeByText,
    AcknowledgeIncident,
    AskColleague,
    HearIncident,
    PassOnIncident,
    RingNext,
    TakeOverIncident,
)
from services.notify.contract.references import is_test
from services.notify.contract.roles import DUTY
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incidents import Alarm, IncidentRow, TextAnswer
from services.notify.delivery.enqueue import send
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.incidents.colleagues import Officer, ask_to_take_over, notify_not_taken_over
from services.notify.incidents.locked_incident import LockedIncident, write_log
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.pager import cancel_calls, note_answered
from services.notify.incidents.reporters import notify_reporters
from services.notify.incidents.store import escalations, incidents
from services.notify.incidents.texts import headline, written_phone
from services.notify.incidents.views import public_view, view

TEXTS_ANSWERED = timedelta(days=1)
"""How long an emergency SMS can be answered."""
ANSWER_WAITS = timedelta(minutes=10)
"""The lifetime of our reply to an incoming SMS; a later reply would be useless."""


def acknowledge_incident(request: AcknowledgeIncident, work: Work) -> IncidentRow:
    """Acknowledge one incident in the portal or by key press, but no others of the same call.

    Paging stops. The first acknowledgement wins and is named in the response; a repetition changes
    nothing. Raises IncidentNotFound (also for another utility's) and RoleMissing.
    """
    at = min(request.at or work.now, work.now)
    if work.actor.audience not in ("public", "system") or not request.phone:
        work.actor.ensure_role(*DUTY)
        officer = LockedIncident.load(work, request.reference)
        officer.take(at)
        return officer.view()
    incident = work.session.get(Incident, request.reference)
    if incident is None or work.actor.utility not in ("", incident.utility):
        raise IncidentNotFound
    note_answered(work, incident.reference, request.phone)
    _take_by_phone(work, incident, request.phone, at)
    return _key_press_response(work, incident)


def _key_press_response(work: Work, incident: Incident) -> IncidentRow:
    """Return the response to a key press: no report details, but who acknowledged first."""
    whole = _main_incident(work, incident)
    paged = public_view(incident).model_copy(update={"state": whole.state})
    if whole.acknowledged_by is None:
        return paged
    has_it = {"acknowledged_by": _name(whole), "acknowledged_phone": whole.acknowledged_phone}
    return paged.model_copy(update=has_it)


def _main_incident(work: Work, incident: Incident) -> Incident:
    """Return the incident that this one was merged into, or else itself."""
    whole = work.session.get(Incident, incident.part_of) if incident.part_of else None
    return whole or incident


def _name(incident: Incident) -> str:
    """Return the responsible officer's name, or a generic word if the person is unknown."""
    known = incident.acknowledged_by if incident.acknowledged_by_id else None
    return known or word("colleague", "nb")


def acknowledge_by_text(request: AcknowledgeByText, work: Work) -> TextAnswer:
    """Handle an SMS from an on-call phone.

    `1` acknowledges the most severe open incident paged to the phone, or accepts a handover. The
    reply says what was acknowledged and what remains, or who was first. Any other text is answered
    only while an incident is open. A phone that has not been paged for a day gets no information.
    """
    paged, waiting = _paged_and_open(work, request.phone)
    if not paged:
        return TextAnswer(outcome="not_on_call")
    if not request.is_one:
        content = (
            word("text_answer.not_understood", "nb", what=_headline(waiting[0])) if waiting else ""
        )
        answer = TextAnswer(outcome="not_understood", said=content)
    elif waiting:
        _take_by_phone(work, waiting[0], request.phone, min(request.at, work.now))
        _, left = _paged_and_open(work, request.phone)
        answer = TextAnswer(outcome="taken", said=_thanks(waiting[0], left))
    else:
        answer = TextAnswer(outcome="nothing_open", said=_too_late(work, paged[0], request.phone))
    if request.answer and answer.said:
        _text_back(work, request.phone, answer.said, (waiting or paged)[0].utility)
    return answer


def _paged_and_open(work: Work, phone: str) -> tuple[list[Incident], list[Incident]]:
    """Return the incidents paged to the phone, and those of them that it can acknowledge.

    The first list is latest first, and the second most severe first. Incidents that a call only
    counted follow those that were named.
    """
    paged = escalations.paged_to(work.session, phone, work.now - TEXTS_ANSWERED)
    waiting = [each for each in paged if each.state == incidents.OPEN or each.asked_phone == phone]
    waiting.sort(key=lambda each: each.severity)
    waiting += escalations.open_in_calls(work.session, [each.reference for each in paged])
    return paged, sorted(waiting, key=lambda each: is_test(each.reference))


def _headline(incident: Incident) -> str:
    if is_test(incident.reference):
        return word("test_alarm.title", "nb")
    return headline(EmergencyReport.model_validate(incident.report), incident.severity)


def _thanks(incident: Incident, left: list[Incident]) -> str:
    """Compose the SMS that confirms an acknowledgement.

    It names the incident, the number to call back, and the incident that another `1` would
    acknowledge.
    """
    if is_test(incident.reference):
        return word("test_alarm.worked", "nb")
    content = [word("text_answer.taken", "nb", what=_headline(incident))]
    if phone := view(incident).reporter_phone:
        content.append(word("text_answer.ring_back", "nb", phone=written_phone(phone)))
    if left:
        content.append(word("text_answer.more", "nb", count=len(left), what=_headline(left[0])))
    return " ".join(content)


def _too_late(work: Work, incident: Incident, phone: str) -> str:
    """Compose the reply when nothing is left to acknowledge, naming any other responsible
    officer.
    """
    whole = _main_incident(work, incident)
    if whole.state == "resolved" or whole.acknowledged_phone == phone:
        return word("text_answer.nothing_open", "nb")
    return word("text_answer.taken_by", "nb", name=_name(whole), place=view(whole).place)


def _text_back(work: Work, phone: str, output: str, utility: str) -> None:
    text = NewDelivery(
        cause=f"text_answer:{work.trace}",
        to="on_call",
        utility=utility,
        channel="sms",
        message="text_answer",
        urgency="emergency",
        recipient=phone,
        language="nb",
        values={"said": output},
        trace=work.trace,
        expires_at=work.now + ANSWER_WAITS,
    )
    send(work, [text])


def _take_by_phone(work: Work, incident: Incident, phone: str, at: datetime) -> None:
    """Acknowledge the incident as the phone's owner, or accept a handover."""
    officer, reference = Officer.with_phone(work, incident.utility, phone), incident.reference
    if incidents.acknowledge(
        work.session, reference, by=officer.name, phone=phone, person_id=officer.person_id, at=at
    ):
        write_log(work, reference, "acknowledge", by=officer.name, at=at)
        acknowledged = IncidentAcknowledged(reference=reference, by=officer.name, at=at)
        work.emit(acknowledged, utility=incident.utility)
        notify_reporters(work, incident.utility, [reference])
        cancel_calls(work, [reference])
        work.session.refresh(incident)
    else:
        requested = incidents.lock(work.session, incident.reference)
        if requested is not None and requested.asked_phone == phone:
            requested.asked_phone = None
            whole = (
                incidents.lock(work.session, requested.part_of) if requested.part_of else requested
            )
            LockedIncident(work, whole or requested).take_over(officer)


def take_over_incident(request: TakeOverIncident, work: Work) -> IncidentRow:
    """Make the actor responsible and notify the previous officer, if that is another person.

    Raises IncidentNotFound, and IncidentMovedOn if it is unacknowledged or closed.
    """
    incident = LockedIncident.load(work, request.reference)
    incident.take_over(Officer.requester_of(work))
    return incident.view()


def ask_colleague(request: AskColleague, work: Work) -> IncidentRow:
    """Ask a colleague to take over. The current officer stays responsible until they accept.

    Raises IncidentNotFound, IncidentMovedOn if it is closed, ColleagueNotFound.
    """
    incident = LockedIncident.load(work, request.reference)
    if incident.row.state == "resolved":
        raise IncidentMovedOn(state="resolved")
    colleagues = contacts.duty_officers(work.session, work.actor.utility)
    requested = next((each for each in colleagues if each.person_id == request.person_id), None)
    if requested is None:
        raise ColleagueNotFound
    incident.row.asked_phone = requested.mobile
    cancel_calls(work, [incident.row.reference])  # cancel the call to any colleague asked earlier
    incident.note("ask_colleague", requested.name)
    ask_to_take_over(work, incident.row, requested.mobile or "", work.actor.name)
    return incident.view()


def hear_incident(request: HearIncident, work: Work) -> Alarm:
    incident = work.session.get(Incident, request.reference)
    if incident is None:
        raise IncidentNotFound
    waits = escalations.waits_for(work.session, incident.reference, request.phone)
    return Alarm(
        report=EmergencyReport.model_validate(incident.report),
        taken_by="" if waits else _name(_main_incident(work, incident)),
        asked_by=_name(incident) if incident.asked_phone == request.phone else "",
        waiting=escalations.waiting_in_call(work.session, incident.reference),
    )


def pass_on_incident(request: PassOnIncident, work: Work) -> IncidentRow:
    """Decline a call: escalate its incidents now, or report a declined handover to the requester.

    An acknowledged incident is not escalated. Raises IncidentNotFound.
    """
    incident = work.session.get(Incident, request.reference)
    if incident is None:
        raise IncidentNotFound
    officer = Officer.with_phone(work, incident.utility, request.phone)
    for reference in escalations.escalate_call(work.session, incident.reference, work.now):
        write_log(work, reference, "ring_next", by=officer.name, at=work.now)
    requested = incidents.lock(work.session, incident.reference)
    if requested is not None and requested.asked_phone == request.phone:
        notify_not_taken_over(work, requested.reference, request.phone, work.trace)
        requested.asked_phone = None
    return _key_press_response(work, incident)


def ring_next(request: RingNext, work: Work) -> IncidentRow:
    """Page the next person on call now, without waiting for the current step to time out.

    Raises IncidentNotFound, and IncidentMovedOn if it is acknowledged.
    """
    incident = LockedIncident.load(work, request.reference)
    if incident.row.state != incidents.OPEN:
        raise IncidentMovedOn(state=incident.row.state)
    incident.row.escalate_at = work.now
    incident.note("ring_next")
    return incident.view()

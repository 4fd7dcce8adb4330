"""Handover of an incident between duty officers, by call and SMS."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Self

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.norway import mask_phone
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery import links
from services.notify.delivery.enqueue import send
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.texts import page_values


@dataclass(frozen=True)
class Officer:
    """A person who is responsible for an incident, or may acknowledge it."""

    name: str
    phone: str | None
    person_id: str | None = None
    """The person's id; None if the phone belongs to no known staff member."""

    @classmethod
    def requester_of(cls, work: Work) -> Self:
        """Return the current actor as an officer, with their mobile number from the directory."""
        person_id = work.actor.user_id
        return cls(work.actor.name, contacts.mobile_of(work.session, person_id), person_id)

    @classmethod
    def with_phone(cls, work: Work, utility: str, phone: str) -> Self:
        """Return the staff member with this phone, or an officer named after the masked number."""
        person = contacts.staff_by_mobile(work.session, utility, phone)
        if person is None:
            return cls(mask_phone(phone), phone)
        return cls(person.name, phone, person.person_id)


def ask_to_take_over(work: Work, incident: Incident, phone: str, by: str) -> None:
    """Ask a colleague by call and SMS, at any hour, to take over. They accept by answering `1`."""
    report = EmergencyReport.model_validate(incident.report)
    content = page_values(report, links.incident(incident.reference))
    named = {name: content[name] for name in ("severity", "place", "description", "link")}
    text = _text(work, incident, "incident_handed_on", phone, {**named, "by": by})
    call = replace(text, channel="call", message="incident_page", values={**content, "by": by})
    send(work, [call, text])


def notify_taken_over(work: Work, incident: Incident, phone: str, by: str) -> None:
    """Notify the previous officer by SMS that a colleague has taken over."""
    report = EmergencyReport.model_validate(incident.report)
    link = links.incident(incident.reference)
    values = {"place": page_values(report, link)["place"], "by": by, "link": link}
    send(work, [_text(work, incident, "incident_taken_over", phone, values)])


def call_ended(work: Work, call: Delivery) -> None:
    """Handle a failed or ended call, which may have been a handover request."""
    if call.channel == "call" and call.subject is not None:
        notify_not_taken_over(work, call.subject, call.recipient, call.id)


def notify_not_taken_over(work: Work, reference: str, requested: str, call: str) -> None:
    """Notify the responsible officer, once per call, that the colleague did not take over."""
    incident = work.session.get(Incident, reference)
    if incident is None or incident.asked_phone != requested:
        return
    whole = work.session.get(Incident, incident.part_of) if incident.part_of else None
    row = whole or incident
    if row.acknowledged_phone is None:
        return
    report, link = EmergencyReport.model_validate(row.report), links.incident(row.reference)
    name = Officer.with_phone(work, row.utility, requested).name
    values = {"place": page_values(report, link)["place"], "name": name, "link": link}
    text = _text(work, row, "incident_not_taken_over", row.acknowledged_phone, values)
    send(work, [replace(text, cause=f"{text.message}:{call}")])


def _text(
    work: Work, incident: Incident, message: str, phone: str, values: dict[str, str]
) -> NewDelivery:
    requested = message == "incident_handed_on"
    return NewDelivery(
        cause=f"{message}:{incident.reference}:{new_id()}",
        to="colleague",
        utility=incident.utility,
        channel="sms",
        message=message,
        urgency="emergency",
        recipient=phone,
        language="nb",
        values=values,
        trace=work.trace,
        subject=incident.reference if requested else None,
    )

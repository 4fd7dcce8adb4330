"""Requests to acknowledge and hand over incidents."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import PUBLIC, Command, Query, Versioned, staff
from services.notify.contract.types.incidents import Alarm, IncidentRow, TextAnswer


class AcknowledgeIncident(Command[IncidentRow]):
    """Acknowledge one incident, in the portal or by a key press.

    The response to a key press names the responsible person but omits the report. Public: the
    gateway has checked the provider's signature.
    """

    access = PUBLIC
    cannot_conflict = "Paging is never refused, and the first acknowledgement wins."
    already_done = "The incident is already acknowledged."

    reference: str
    phone: str = ""
    at: datetime | None = None


class AcknowledgeByText(Command[TextAnswer]):
    """Handle an SMS from an on-call phone: `1` acknowledges the most severe open incident paged to
    it.

    With `answer`, notify sends the reply SMS because the gateway cannot. Public: the gateway has
    checked the provider's signature.
    """

    access = PUBLIC
    already_done = "The reply gives the outcome."

    phone: str
    at: datetime
    is_one: bool = True
    answer: bool = False


class HearIncident(Query[Alarm]):
    """Get the content to read out in an alarm call to this phone.

    Public: the gateway has checked the provider's signature. Raises IncidentNotFound.
    """

    access = PUBLIC

    reference: str
    phone: str


class PassOnIncident(Command[IncidentRow]):
    """Decline an alarm call, so that the next person on call is paged immediately.

    Public: the gateway has checked the provider's signature. Raises IncidentNotFound.
    """

    access = PUBLIC
    cannot_conflict = "Paging is never refused, and the first acknowledgement wins."
    already_done = "Nobody is left to call. The reply gives the incident's state."

    reference: str
    phone: str


class TakeOverIncident(Command[IncidentRow], Versioned):
    """Take over an incident from a colleague, who is notified.

    Raises IncidentNotFound, IncidentMovedOn.
    """

    access = staff("duty_officer")
    already_done = "The caller is already responsible for the incident."

    reference: str


class AskColleague(Command[IncidentRow], Versioned):
    """Ask a colleague, by call and SMS, to take over. Responsibility moves only when they accept.

    Raises IncidentNotFound, IncidentMovedOn, ColleagueNotFound.
    """

    access = staff("duty_officer")

    reference: str
    person_id: str


class RingNext(Command[IncidentRow]):
    """Page the next person on call now. Raises IncidentNotFound, IncidentMovedOn."""

    access = staff("duty_officer")
    cannot_conflict = "Paging is never refused, and the first acknowledgement wins."

    reference: str

"""Take an incident."""

from __future__ import annotations

from datetime import datetime

from services.chassis.messages import Command, Query
from services.notify.contract.types.incidents import Alarm, IncidentRow, TextAnswer


class AcknowledgeIncident(Command[IncidentRow]):
    """Somebody takes it: as duty officer, or by a key press, which takes all the call told of.

    A key press is answered with who has it, and nothing of the report. Public: the gateway has
    checked the provider's signature.
    """

    reference: str
    phone: str = ""
    at: datetime | None = None


class AcknowledgeByText(Command[TextAnswer]):
    """Somebody on call has texted; a `1` takes the worst that they were told of and nobody has.

    `answer`: notify texts back what came of it, as the gateway cannot. Public: the gateway has
    checked the provider's signature.
    """

    phone: str
    at: datetime
    is_one: bool = True
    answer: bool = False


class HearIncident(Query[Alarm]):
    """What the owner of a phone is told in the call about it.

    Public: the gateway has checked the provider's signature. Refuses IncidentNotFound.
    """

    reference: str
    phone: str


class PassOnIncident(Command[IncidentRow]):
    """Whoever was called cannot take it: the next on call is rung at once.

    Public: the gateway has checked the provider's signature. Refuses IncidentNotFound.
    """

    reference: str
    phone: str


class TakeOverIncident(Command[IncidentRow]):
    """Have it instead of a colleague, who is told. Refuses RoleMissing, IncidentNotFound,
    IncidentMovedOn.
    """

    reference: str


class AskColleague(Command[IncidentRow]):
    """Ring and text a colleague to take over; whoever has it keeps it until then.

    Refuses RoleMissing, IncidentNotFound, IncidentMovedOn, ColleagueNotFound.
    """

    reference: str
    person_id: str


class RingNext(Command[IncidentRow]):
    """Ring the next on call at once. Refuses RoleMissing, IncidentNotFound, IncidentMovedOn."""

    reference: str

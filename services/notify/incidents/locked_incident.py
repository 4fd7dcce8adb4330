"""Change a locked incident, so that its state, log and events stay consistent."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Self

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.errors import IncidentMovedOn, IncidentNotFound
from services.notify.contract.events.incidents import (
    IncidentAcknowledged,
    IncidentChanged,
)
from services.notify.contract.types.incidents import IncidentPhoto, IncidentRow, LogKind
from services.notify.delivery.messages.catalogue import word
from services.notify.incidents import versions
from services.notify.incidents.colleagues import Officer, notify_taken_over
from services.notify.incidents.model.incidents import Incident, IncidentEntry
from services.notify.incidents.pager import cancel_calls
from services.notify.incidents.reporters import notify_reporters
from services.notify.incidents.store import incidents
from services.notify.incidents.views import view
from services.notify.outages import store as outages


def write_log(
    work: Work,
    reference: str,
    kind: LogKind,
    *,
    by: str,
    at: datetime,
    text: str = "",
    photo: IncidentPhoto | None = None,
) -> None:
    """Append an entry to an incident's log."""
    entry = IncidentEntry(id=new_id(), reference=reference, at=at, kind=kind, by_name=by, text=text)
    entry.photo = photo.model_dump(mode="json") if photo else None
    work.append(entry)


def find_incident(work: Work, reference: str) -> Incident:
    """Return an incident of the actor's utility without locking it. Raises IncidentNotFound."""
    found = work.session.get(Incident, reference)
    if found is None or found.utility != work.actor.utility:
        raise IncidentNotFound
    return found


class LockedIncident:
    """An incident row, locked until the transaction ends."""

    def __init__(self, work: Work, row: Incident) -> None:
        self.work = work
        self.row = row

    @classmethod
    def load(cls, work: Work, reference: str, *, whole: bool = True) -> Self:
        """Lock an incident for a duty officer. With `whole`, lock the incident it was merged into.

        Raises IncidentNotFound (also for another utility's), Outdated.
        """
        found = find_incident(work, reference)
        row = incidents.lock(work.session, found.part_of or reference if whole else reference)
        if row is None:
            raise IncidentNotFound
        for each in (row.reference, reference):
            work.checks.ensure_current(each, partial(versions.changes_since, work, each))
        return cls(work, row)

    @classmethod
    def load_with_outages(cls, work: Work, reference: str) -> Self:
        """Like `load`, for an action that may change the water."""
        outages.lock(work.session, work.actor.utility)
        return cls.load(work, reference)

    @property
    def officer(self) -> Officer | None:
        """The officer who is responsible for the incident, if any."""
        row = self.row
        if row.acknowledged_by is None:
            return None
        return Officer(row.acknowledged_by, row.acknowledged_phone, row.acknowledged_by_id)

    def take(self, at: datetime | None = None, officer: Officer | None = None) -> None:
        """Acknowledge the incident as `officer` (by default the actor) and stop paging.

        Does nothing if it is already acknowledged.
        """
        row, work = self.row, self.work
        if row.state != incidents.OPEN:
            return
        officer, at = officer or Officer.requester_of(work), at or work.now
        row.state, row.escalate_at, row.acknowledged_at = "acknowledged", None, at
        self._give_to(officer)
        write_log(work, row.reference, "acknowledge", by=officer.name, at=at)
        work.emit(IncidentAcknowledged(reference=row.reference, by=officer.name, at=at))
        notify_reporters(work, row.utility, [row.reference])
        cancel_calls(work, [row.reference])

    def take_over(self, officer: Officer) -> None:
        """Make `officer` responsible and notify the previous officer. Raises IncidentMovedOn."""
        row = self.row
        if row.state in (incidents.OPEN, "resolved"):
            raise IncidentMovedOn(state=row.state)
        former = self.officer
        if officer == former:
            return
        self._give_to(officer)
        cancel_calls(self.work, [row.reference])
        self.note("take_over", former.name if former else "", by=officer.name)
        if former and former.phone and former.phone != officer.phone:
            notify_taken_over(self.work, row, former.phone, officer.name)

    def grade(self, severity: int) -> str:
        """Set the severity; return the log text for the change, or an empty string if unchanged."""
        before, self.row.severity = self.row.severity, severity
        if before == severity:
            return ""
        grades = [word(f"severity.{each}", "nb").lower() for each in (before, severity)]
        return word("severity_changed", "nb", before=grades[0], now=grades[1])

    def _give_to(self, officer: Officer) -> None:
        row = self.row
        row.acknowledged_by, row.acknowledged_by_id = officer.name, officer.person_id
        row.acknowledged_phone = officer.phone
        row.asked_phone = row.escalate_at = None

    def note(
        self,
        what: LogKind,
        text: str = "",
        *,
        by: str | None = None,
        at: datetime | None = None,
        photo: IncidentPhoto | None = None,
    ) -> None:
        """Log an action (by default the actor's) and publish `IncidentChanged`."""
        work, row = self.work, self.row
        name, at = work.actor.name if by is None else by, at or work.now
        write_log(work, row.reference, what, by=name, at=at, text=text, photo=photo)
        changed = IncidentChanged(
            reference=row.reference, what=what, state=row.state, by=name, at=at
        )
        work.emit(changed, utility=row.utility)

    def view(self) -> IncidentRow:
        """Return the incident as a row of the duty centre's list."""
        reference = self.row.reference
        return view(self.row, incidents.parts_of(self.work.session, [reference]).get(reference, ()))

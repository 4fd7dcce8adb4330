"""The duty centre's logbook and statistics."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.clock import OSLO
from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import end_of_day, start_of_day
from services.notify.contract.operations.logbook import CountIncidents, ReadLogbook
from services.notify.contract.types.logbook import IncidentCounts, Logbook
from services.notify.incidents.store import incidents, logbook
from services.notify.incidents.views import logged

YEAR = timedelta(days=365)
LONGEST_PERIOD = 10 * YEAR


def read_logbook(request: ReadLogbook, work: Work) -> Logbook:
    period = start_of_day(request.since), end_of_day(request.until)
    after = cursors.read_time(request.cursor)
    found = logbook.page(work.session, work.actor.utility, *period, after)
    rows, cursor = paginate(
        found, logbook.PAGE_SIZE, lambda last: cursors.write(last.reported_at, last.reference)
    )
    parts = incidents.parts_of(work.session, [row.reference for row in rows])
    return Logbook(
        items=[logged(work.session, row, parts.get(row.reference, ())) for row in rows],
        next=cursor,
    )


def count_incidents(request: CountIncidents, work: Work) -> IncidentCounts:
    """Return incident statistics by month and severity for an inclusive date range.

    Raises InvalidRequest if the range is reversed or longer than ten years.
    """
    until = request.until or work.now.astimezone(OSLO).date()
    since = request.since or until - YEAR
    if until < since or until - since > LONGEST_PERIOD:
        raise InvalidRequest(errors=[FieldError(field="until", code="bad_interval")])
    period = start_of_day(since), end_of_day(until)
    counted = logbook.counts(work.session, work.actor.utility, *period)
    return IncidentCounts(since=since, until=until, items=counted)

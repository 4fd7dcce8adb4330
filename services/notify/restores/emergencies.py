"""Retains the incidents, outages and notices since the backup, since residents rely on them.

The outage of an order is not retained, because the order itself is set back.
"""

from __future__ import annotations

from sqlalchemy import delete

from services.chassis.db.restoring import Restoring
from services.chassis.messages.restores import FindingKind
from services.notify.incidents.model.incidents import Incident, IncidentEntry
from services.notify.outages.model import Outage, OutageFact
from services.notify.public_notices import alerts
from services.notify.public_notices.model import AlertRun, PublicNotice


def retain_incidents(restoring: Restoring) -> None:
    session = restoring.work.session
    outages = {x.id: session.merge(x) for x in restoring.newer(Outage) if x.order_id is None}
    session.flush()
    for fact in (each for each in restoring.newer(OutageFact) if each.outage_id in outages):
        session.merge(fact)
    for incident in restoring.newer(Incident):
        incident.outage_ids = [each for each in incident.outage_ids if session.get(Outage, each)]
        session.merge(incident)
        if incident.resolved_at is None:
            place = incident.report["place"].get("address", "")
            restoring.report(
                incident.utility, "incident", incident.reference, incident.reported_at, detail=place
            )
    for entry in restoring.newer(IncidentEntry):
        session.merge(entry)


def retain_notices(restoring: Restoring) -> list[PublicNotice]:
    """Return the notices that were published since the backup, retained or lost, oldest first."""
    session, published = restoring.work.session, []
    for notice, stored in restoring.compare(PublicNotice):
        is_new = not (stored and stored.published_at)
        outage = session.get(Outage, notice.outage_id or "")
        is_retained = notice.outage_id is None or (outage is not None and outage.order_id is None)
        if is_retained:
            session.merge(notice)
        if is_new:
            published.append(notice)
            kind: FindingKind = "retained_notice" if is_retained else "notice"
            restoring.report(notice.utility, kind, notice.title["nb"], notice.published_at)
        if is_new and is_retained and not notice.followed_at:  # for those who have not had it
            session.execute(delete(AlertRun).filter_by(notice_id=notice.notice_id))
            alerts.begin(restoring.at(notice.utility), notice)
    return sorted(published, key=lambda each: each.notice_id)

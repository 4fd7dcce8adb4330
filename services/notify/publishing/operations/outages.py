"""Operations that list the current outages, and warn residents of an incident's."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.errors import PublicNoticeOvertaken
from services.notify.contract.operations.public_notices import DraftIncidentNotice, ListOutages
from services.notify.contract.types.public_notices import (
    CurrentOutage,
    CurrentOutages,
    PublicNoticeView,
)
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store.incidents import with_outage
from services.notify.outages import areas, store
from services.notify.public_notices.situation import in_force
from services.notify.publishing.notice_views import notice_view
from services.notify.publishing.release import chain_of, write_text
from services.notify.publishing.shut_offs import add_draft, current_notice

RADIUS_METRES = 100


def list_outages(_request: ListOutages, work: Work) -> CurrentOutages:
    session, utility = work.session, work.actor.utility
    notices = {
        x.notice.outage_id: x.notice for x in in_force(work, utility) if x.state.phase == "off"
    }
    ids = {*filter(None, notices), *(each.id for each in store.tracked_off(session, utility))}
    items = []
    for outage in store.by_ids(session, ids):
        notice, since = notices.get(outage.id), store.state_of(session, outage.id).since
        incidents = (x.part_of or x.reference for x in with_outage(session, outage.id))
        item = CurrentOutage(
            outage_id=outage.id,
            kind=outage.kind,
            area=notice.area if notice else water.name_of(session, outage),
            since=since.at if since else work.now,
            notice_id=notice.notice_id if notice else None,
            order_id=outage.order_id,
            incident=next(incidents, None),
        )
        items.append(item)
    return CurrentOutages(items=sorted(items, key=lambda each: each.since))


def draft_incident_notice(request: DraftIncidentNotice, work: Work) -> PublicNoticeView:
    store.lock(work.session, work.actor.utility)
    incident = LockedIncident.load(work, request.reference).row
    outage = next(iter(water.unannounced(work, incident)), None)
    if outage is None:
        raise PublicNoticeOvertaken
    draft = current_notice(work, outage)
    name = water.name_of(work.session, outage)
    if draft is None or draft.published_at:
        draft = add_draft(work, outage, name, [])
    shapes = water.area_of(work.session, outage, RADIUS_METRES)
    is_automatic = not (draft.writer_id or outage.order_id)
    if is_automatic and (draft.area, draft.shapes) != (name, shapes or draft.shapes):
        draft.area, draft.shapes = name, shapes  # the reports were corrected or merged
        write_text(work, draft)
        facts = {"kind": draft.kind, "area": draft.area}
        work.record("public_notice_written", chain=chain_of(draft), facts=facts)
    if not draft.shapes:
        at = request.position
        given = areas.around(at.lat, at.lon, RADIUS_METRES) if at else []
        draft.shapes = shapes or given
    return notice_view(work, draft, False, work.actor)

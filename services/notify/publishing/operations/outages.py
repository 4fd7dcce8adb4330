"""Operations that list the current outages, and warn residents of an incident's."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.errors import PublicNoticeOvertaken
from services.notify.contract.operations.public_notices import DraftIncidentNotice, ListOutages
from services.notify.contract.types.public_notices import (
    CurrentOutage,
    CurrentOutages,
    PublicNoticeView,
)
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store.incidents import with_outage
from services.notify.outages import areas, store
from services.notify.outages.model import Outage
from services.notify.public_notices import store as notices
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES
from services.notify.public_notices.situation import Board
from services.notify.publishing.notice_views import notice_view
from services.notify.publishing.release import chain_of, write_text
from services.notify.publishing.shut_offs import add_draft, current_notice, new_notice


def list_outages(_request: ListOutages, work: Work) -> CurrentOutages:
    session, utility = work.session, work.actor.utility
    off = (each for each in Board(work, utility).in_force if each.state.phase == "off")
    notices = {each.notice.outage_id: each for each in off}
    ids = {*filter(None, notices), *(each.id for each in store.tracked_off(session, utility))}
    items = []
    for outage in store.by_ids(session, ids):
        shown = notices.get(outage.id)
        since = (shown.state if shown else store.state_of(session, outage.id)).since
        incidents = (x.part_of or x.reference for x in with_outage(session, outage.id))
        item = CurrentOutage(
            outage_id=outage.id,
            kind=outage.kind,
            area=shown.name if shown else water.name_of(session, outage),
            since=since.at if since else work.now,
            notice_id=shown.notice.notice_id if shown else None,
            order_id=outage.order_id,
            incident=next(incidents, None),
        )
        items.append(item)
    return CurrentOutages(items=sorted(items, key=lambda each: each.since))


def draft_incident_notice(request: DraftIncidentNotice, work: Work) -> PublicNoticeView:
    store.lock(work.session, work.actor.utility)
    session, incident = work.session, LockedIncident.load(work, request.reference).row
    unannounced = water.unannounced(work, incident)
    outage = next(iter(unannounced or water.off(session, incident)), None)
    if outage is None:
        raise PublicNoticeOvertaken
    for report in water.with_parts(session, incident):
        if (at := request.positions.get(report.reference)) and not water.position_of(report):
            report.located = at.model_dump()
    draft, name = current_notice(work, outage), water.name_of(session, outage)
    if draft and not unannounced:
        return notice_view(work, draft, draft.published_at is not None, work.actor)
    if draft and draft.published_at and not RULES[draft.kind].ends_matter and not draft.shown_until:
        draft = _extension(work, outage, incident, draft)
        return notice_view(work, draft, draft.published_at is not None, work.actor)
    if draft is None or draft.published_at:
        draft = add_draft(work, outage, name, [])
    shapes = water.area_of(session, outage)
    if draft.writer_id or outage.order_id:
        drawn = areas.area_of(draft.shapes)
        added = [x for x in shapes if not drawn.contains(areas.area_of([x]).centroid)]
        name, shapes = draft.area, [*draft.shapes, *added]
    if not (draft.writer_id and draft.shapes):  # the reports may have been corrected or merged
        _redraw(work, draft, name, shapes)
    return notice_view(work, draft, False, work.actor)


def _extension(
    work: Work, outage: Outage, incident: Incident, latest: PublicNotice
) -> PublicNotice:
    """Return the draft that extends a notice to the merged reports, unless it covers them."""
    session = work.session
    if not (unwarned := water.unwarned(session, incident)):
        return latest
    draft = notices.draft_after(session, latest.notice_id)
    if draft is None:
        draft = new_notice(work, outage, new_id(), "")
        for name in ("kind", "starts_at", "note", "incident"):
            setattr(draft, name, getattr(latest, name))
        draft.ends_at = latest.ends_at if latest.ends_at and latest.ends_at > work.now else None
        draft.follows, draft.correction = latest.notice_id, True
    if not draft.writer_id:
        known = latest.area.casefold()
        own = water.streets_in(water.reports_of(session, outage))
        streets = [each for each in own if each.casefold() not in known]
        name = ", ".join([latest.area, *streets])[: water.MAX_NAME_LENGTH]
        state = store.state_of(session, outage.id)
        extended = state.with_shapes([*state.shapes, *water.circles(unwarned)])
        _redraw(work, draft, name, list(extended.rings))
        session.add(draft)
    return draft


def _redraw(work: Work, draft: PublicNotice, name: str, shapes: list[areas.Ring]) -> None:
    if (draft.area, draft.shapes) != (name, shapes):
        draft.area, draft.shapes = name, shapes
        write_text(work, draft)
        facts = {"kind": draft.kind, "area": draft.area}
        work.record("public_notice_written", chain=chain_of(draft), facts=facts)

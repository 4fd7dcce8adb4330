"""Split a merged report off, with its part of the area and of the warning."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.operations.joining import PartIncident
from services.notify.contract.types.incidents import IncidentRow
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.splitting import split_off
from services.notify.outages import areas
from services.notify.outages import store as outages
from services.notify.outages.model import Outage
from services.notify.outages.recording import changing
from services.notify.public_notices import store as notices
from services.notify.public_notices import subscribers
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES
from services.notify.public_notices.situation import Announced
from services.notify.publishing.release import release, write_text
from services.notify.publishing.shut_offs import current_notice, new_notice


def part_incident(request: PartIncident, work: Work) -> IncidentRow:
    """Split a merged report off and make the actor responsible. Does nothing if it is not merged.

    Raises IncidentNotFound.
    """
    whole = LockedIncident.load_with_outages(work, request.reference)
    part = LockedIncident.load(work, request.reference, whole=False)
    if part.row.part_of:
        for outage, taker in split_off(part, whole):
            if (notice := current_notice(work, outage)) and notice.published_at:
                left = Announced(notice, outages.state_of(work.session, outage.id))
                _publish(work, outage, taker, notice, notice, left.name, list(left.shapes))
        for giver, taker in ((whole.row, part.row), (part.row, whole.row)):
            taking = next(iter(water.off(work.session, taker)), None)
            for giving in water.off(work.session, giver):
                notice = current_notice(work, giving)
                if taking and notice and not RULES[notice.kind].ends_matter:
                    _divide(work, notice, (giving, giver), (taking, taker))
                if notice:
                    _withdraw(work, notice, giver, taker)
    return part.view()


def _withdraw(work: Work, notice: PublicNotice, giver: Incident, taker: Incident) -> None:
    """Remove what the taker's reports have added to the notice's draft, and void its preview."""
    session = work.session
    draft = notices.draft_after(session, notice.notice_id) if notice.published_at else notice
    if draft is None or RULES[draft.kind].ends_matter:
        return
    state = outages.state_of(session, notice.outage_id)
    own, other = (water.circles(water.with_parts(session, each)) for each in (giver, taker))
    kept, taken = areas.area_of([*own, *state.shapes]), areas.area_of(other)
    if state.ended:  # the circles have been merged with the area in force
        shapes = areas.rings_of(areas.area_of(draft.shapes).difference(taken.difference(kept)))
    else:
        drawn = ((x, areas.area_of([x])) for x in draft.shapes)
        shapes = [x for x, at in drawn if areas.encloses(kept, at) or not areas.encloses(taken, at)]
    if shapes and (shapes != draft.shapes or not other):
        streets = set(water.streets_of(session, taker)) - set(water.streets_of(session, giver))
        streets -= set(areas.names_in(notice.area if notice.published_at else ""))
        draft.area, draft.shapes = areas.name_without(draft.area, streets), shapes
    write_text(work, draft)


def _divide(
    work: Work, notice: PublicNotice, giver: tuple[Outage, Incident], taker: tuple[Outage, Incident]
) -> None:
    """Move the area around the taker's reports to its outage.

    Where the reports are near each other, both have the area. If a report has no position, nobody
    knows where its part is, so that report's incident has the whole area.
    """
    session, state = work.session, outages.state_of(work.session, giver[0].id)
    kept, taken = (water.surroundings(session, each) for _, each in (giver, taker))
    part = state.area if taken is None else state.area.intersection(taken)
    if notice.published_at and (part.area or not state.shapes):
        _announce(work, *taker, part, notice)
    if kept is None or taken is None:
        return
    moved, drawn = taken.difference(kept), areas.area_of(state.shapes or notice.shapes)
    rest = drawn.difference(moved)
    if areas.encloses(rest, drawn) or areas.encloses(moved, state.area if state.shapes else drawn):
        return
    streets = set(water.streets_of(session, taker[1])) - set(water.streets_of(session, giver[1]))
    name = areas.name_without(notice.area, streets)
    if notice.published_at:
        _publish(work, *giver, notice, notice, name, areas.rings_of(rest))
        subscribers.leave(session, notice, moved)
    else:
        notice.area, notice.shapes = name, areas.rings_of(rest)
        write_text(work, notice)


def _announce(
    work: Work, outage: Outage, incident: Incident, part: areas.Area, warning: PublicNotice
) -> None:
    """Let the outage's notice cover the part. Without one, publish a copy of the `warning`."""
    own, shapes = current_notice(work, outage), outages.state_of(work.session, outage.id).shapes
    added = areas.rings_of(part.difference(areas.area_of(shapes)))
    if own and own.published_at and not RULES[own.kind].ends_matter:
        if added:
            _publish(work, outage, incident, own, own, own.area, [*shapes, *added])
        return
    outage.to_firms = work.session.get_one(Outage, warning.outage_id).to_firms
    name = water.name_of(work.session, outage)
    notice = _publish(work, outage, incident, None, warning, name, areas.rings_of(part))
    if own and own.published_at is None:  # staff have yet to publish the rest of its area
        own.matter, own.follows, own.correction = notice.matter, notice.notice_id, True
        own.kind, own.shapes = notice.kind, [*own.shapes, *notice.shapes]
        write_text(work, own)


def _publish(  # noqa: PLR0917 - the notice takes something from each
    work: Work,
    outage: Outage,
    incident: Incident,
    before: PublicNotice | None,
    like: PublicNotice,
    name: str,
    shapes: list[areas.Ring],
) -> PublicNotice:
    notice_id = new_id()
    outage.matter = before.matter if before else notice_id
    notice = new_notice(work, outage, notice_id, name)
    notice.kind = like.kind if before else "acute_closure"
    notice.starts_at, notice.ends_at, notice.note = like.starts_at, like.ends_at, like.note
    notice.follows, notice.shapes = before.notice_id if before else None, shapes
    notice.incident = incident.reference
    with changing(work, outage, "incident", incident.reference) as change:
        change.add_fact("area", shapes=shapes)
    write_text(work, notice)
    work.session.add(notice)
    release(work, notice, before, outage)
    return notice

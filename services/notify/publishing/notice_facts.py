"""Record what a notice that staff publish says as facts about its outage."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Question
from services.notify.contract.errors import PublicNoticeOvertaken
from services.notify.contract.subscription_errors import ShutOffNotConfirmed
from services.notify.contract.types.public_notices import Extent
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.outages import areas
from services.notify.outages import store as outages
from services.notify.outages.model import Outage
from services.notify.outages.recording import changing
from services.notify.outages.rules import State
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES
from services.notify.public_notices.situation import Announced, Situation
from services.notify.publishing.shut_offs import SCHEDULED, current_notice


def set_extent(
    work: Work, draft: PublicNotice, before: PublicNotice, extent: Extent | None
) -> None:
    """Decide whether an ending is for the whole area. Raises InvalidRequest for an unclear part."""
    shown = Announced(before, outages.state_of(work.session, before.outage_id))
    drawn, state = areas.area_of(draft.shapes), shown.state
    if not RULES[draft.kind].ends_matter:
        draft.extent = extent if extent == "whole" else None
        _add_ended_parts(draft, shown)
        return
    is_smaller = bool(draft.shapes and state.shapes) and not areas.encloses(drawn, state.area)
    if draft.correction and is_smaller:
        raise InvalidRequest(errors=[FieldError(field="shapes", code="ended_everywhere")])
    draft.extent = "whole" if draft.correction else extent or ("part" if is_smaller else "whole")
    if is_smaller and not areas.rings_of(drawn.intersection(state.area)):
        raise InvalidRequest(errors=[FieldError(field="shapes", code="drawn_outside")])
    is_renamed = draft.area not in (before.area, shown.name)
    if draft.extent == "part" and state.shapes and not is_smaller:
        raise InvalidRequest(errors=[FieldError(field="shapes", code="draw_the_part")])
    if draft.extent == "part" and not is_renamed:
        raise InvalidRequest(errors=[FieldError(field="area", code="name_the_part")])
    if extent == "whole" and is_smaller:
        raise InvalidRequest(errors=[FieldError(field="extent", code="drawn_as_part")])
    if draft.extent == "whole" and not draft.correction:
        error = FieldError(field="", code="ends_whole_area", facts={"area": before.area})
        work.checks.ask(Question("ends_whole_area", is_renamed and draft.area, error))
        draft.area, draft.shapes = before.area, list(state.shapes)


def _add_ended_parts(draft: PublicNotice, shown: Announced) -> None:
    """Give a draft the outage's whole name, and the ended parts that it names or restores.

    Staff write the name and area in force. `Announced` hides the parts that remain ended.
    """
    state, whole = shown.state, shown.notice.area
    hidden = [x for x in areas.names_in(whole) if x not in areas.names_in(shown.name)]
    unnamed = [x for x in hidden if not areas.share_a_name(x, draft.area)]
    named = ", ".join(x for x in hidden if x not in unnamed)
    if named and not state.shapes:
        draft.extent = "whole"  # without a drawing, the parts cannot be restored one by one
    draft.shapes = list(draft.shapes or state.rings)
    drawn = areas.area_of(draft.shapes)
    for each in state.ended:
        if draft.extent == "whole" or areas.share_a_name(each.fact.part, named):
            draft.shapes = [*draft.shapes, *areas.rings_of(each.area.difference(drawn))]
    draft.area = whole if draft.area == shown.name else ", ".join([draft.area, *unnamed])


def outage_of(work: Work, draft: PublicNotice) -> Outage:
    """Return the outage that a draft is about, adding one for a new disruption.

    Raises PublicNoticeOvertaken if the water has come back since a closure was drafted, and
    ShutOffNotConfirmed if its order has no time.
    """
    session, kind = work.session, RULES[draft.kind].outage
    known = session.get(Outage, draft.outage_id) if draft.outage_id else None
    if known and known.kind == kind:
        if draft.follows is None and known.phase not in SCHEDULED:
            raise ShutOffNotConfirmed
        return known
    if known and known.matter == draft.matter:
        known.matter = draft.order_id = None
    if kind != "closure" or not draft.incident:
        return outages.add(session, draft.utility, kind)
    incident = LockedIncident.load(work, draft.incident)
    own = water.outages_of(session, incident.row)
    for each in own:
        since = outages.state_of(session, each.id).since
        if each.phase == "restored" and since and draft.written_at and since.at > draft.written_at:
            raise PublicNoticeOvertaken
    for each in own:
        other = current_notice(work, each)
        if each.phase in SCHEDULED and (other is None or other.published_at is None):
            if other:
                session.delete(other)
            draft.order_id = each.order_id
            return each
    return water.add_outage(work, incident.row)


def record(work: Work, outage: Outage, notice: PublicNotice) -> None:
    kind = RULES[notice.kind].fact
    outage.matter = notice.matter
    with changing(work, outage, "notice", notice.notice_id) as change:
        state = change.state
        if notice.is_partial:
            change.add_fact("on", part=notice.area, shapes=notice.shapes)
            return
        is_known = kind == state.phase or (kind, state.phase) == ("planned", "off")
        if RULES[notice.kind].ends_matter:
            change.add_fact("area" if is_known else kind)
            return
        after = Situation(work, notice).state
        remaining = {each.fact.part for each in after.ended}
        undone = [x.fact.part for x in state.ended if x.fact.part not in remaining]
        error = FieldError(field="", code="covers_ended_part", facts={"areas": ", ".join(undone)})
        work.checks.ask(Question("covers_ended_part", notice.extent != "whole" and undone, error))
        _ask_about_undrawn_names(work, notice, state, after)
        notice.shapes = list(after.shapes)
        change.add_fact("area" if is_known else kind, shapes=notice.shapes)
        for part in undone:
            change.add_fact("undone", part=part)
        if outage.order_id is None:
            outage.starts_at = notice.starts_at


def _ask_about_undrawn_names(work: Work, notice: PublicNotice, before: State, after: State) -> None:
    """Ask if staff add a street to the name, but nothing to the drawing that decides the alerts."""
    if notice.follows and before.shapes and areas.encloses(before.area, after.area):
        known = areas.names_in(work.session.get_one(PublicNotice, notice.follows).area)
        named = areas.names_in(notice.area)
        added = [x for x in named if x not in known] if {*known} < {*named} else []
        error = FieldError(field="", code="named_not_drawn", facts={"areas": ", ".join(added)})
        work.checks.ask(Question("named_not_drawn", bool(notice.writer_id) and added, error))

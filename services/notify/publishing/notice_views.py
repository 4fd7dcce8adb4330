"""Convert public notices to their contract views."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.db.work import Work
from services.chassis.messages import Actor, version_token
from services.notify.contract.types.incidents import Colleague
from services.notify.contract.types.public_notices import NoticeDesk, PublicNoticeView
from services.notify.outages.model import Outage
from services.notify.public_notices import alerts, approval
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.rules import RULES, follow_ups
from services.notify.public_notices.situation import Board, Situation


def notice_view(
    work: Work,
    notice: PublicNotice,
    holds: bool,
    writer: Actor | None,
    *,
    may_release: Sequence[Colleague] = (),
    counts_subscribers: bool = False,
    board: Board | None = None,
) -> PublicNoticeView:
    """Return the view of a notice, with the staff-only fields if `writer` is given."""
    situation, is_current = Situation(work, notice, board), holds or notice.published_at is None
    shown = situation.own if is_current else None
    desk = _editor_view(situation, writer, may_release) if writer else None
    if desk and counts_subscribers:
        recipients = alerts.count(situation)
        minutes = alerts.minutes_to_send(situation, recipients)
        reach = {"subscribers": sum(recipients.values()), "minutes_to_send": minutes}
        desk = desk.model_copy(update=reach)
    return PublicNoticeView(
        notice_id=notice.notice_id,
        matter=notice.matter,
        kind=notice.kind,
        correction=notice.correction,
        area=shown.name if shown else notice.area,
        shapes=shown.shapes if shown else notice.shapes,
        starts_at=notice.starts_at,
        ends_at=notice.ends_at,
        title=shown.title if shown else notice.title,
        lead=situation.lead if is_current else notice.lead,
        note=notice.note,
        advice=notice.advice,
        published_at=notice.published_at,
        holds=holds,
        is_partial=notice.is_partial,
        desk=desk,
    )


def _editor_view(
    situation: Situation, writer: Actor, may_release: Sequence[Colleague]
) -> NoticeDesk:
    work, notice = situation.work, situation.notice
    is_draft = notice.published_at is None
    outage = work.session.get(Outage, notice.outage_id) if notice.outage_id else None
    before = work.session.get(PublicNotice, notice.follows) if is_draft and notice.follows else None
    is_last = notice.published_at is not None and notice.followed_at is None
    return NoticeDesk(
        revision=notice.revision,
        version_token=version_token(notice.notice_id, notice.revision),
        written_by=notice.written_by,
        released_by=notice.released_by,
        two_persons=RULES[notice.kind].two_persons,
        needs_another=RULES[notice.kind].two_persons and notice.writer_id == writer.user_id,
        may_be_followed=is_last,
        follow_ups=follow_ups(notice.kind) if is_last else [],
        may_release=list(may_release),
        order_id=notice.order_id,
        is_overtaken=bool(before and before.followed_at),
        sms=alerts.preview(situation) if is_draft else "",
        may_release_alone=is_draft and approval.decides_alone(work.session, notice.utility),
        to_firms=outage.to_firms if outage and notice.follows else True,
        ended_parts=[each.fact.part for each in situation.state.ended] if is_last else [],
    )

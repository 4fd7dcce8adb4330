"""The handler that counts periods from the day on which a letter to a person was posted."""

from __future__ import annotations

from datetime import date, timedelta

from sqlalchemy import func, select

from services.cases.case.locked import LockedCase
from services.cases.contract.events.life import PostingRecorded
from services.cases.deficiencies.letter import set_due
from services.cases.domain.deadlines import appeal_until, closes_after, letter_arrives, local_day
from services.cases.model import CaseHistory
from services.cases.store import cases, clocks, letters
from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.chassis.norway import end_of_day, push_to_working_day, start_of_day
from services.documents.contract.events import LetterPosted


def on_letter_posted(event: LetterPosted, work: Work) -> None:
    """Record the day in the timeline, and start the letter's period; without a day, stop it."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None:
        return
    case = LockedCase(work, row)
    if event.letter in ("decision", "repair_order"):
        _count_appeal_period(case, event)
    elif event.letter == "deficiency":
        _count_reply_period(case, event)
        _undo_restart(case, event)
    elif event.source.startswith("step:"):
        sequence = int(event.source.removeprefix("step:"))
        _notify_step(case, work.session.get_one(CaseHistory, (row.id, sequence)), event.sent_on)
    by = Actor(audience="operator", user_id=event.by_id, name=event.by_name, utility=row.utility)
    facts = {"document_id": event.document_id, "sent_on": str(event.sent_on or "")}
    case.note("post_letter" if event.sent_on else "unpost_letter", facts, actor=by)
    case.emit(PostingRecorded)


def _count_appeal_period(case: LockedCase, event: LetterPosted) -> None:
    """Count from the arrival of the present decision's first letter (forvaltningsloven § 29).

    After a correction that gives a new period, that is the corrected letter.
    """
    row = case.row
    corrections = select(func.max(CaseHistory.at)).filter_by(case_id=row.id)
    renewed_at = case.work.session.scalar(
        corrections.where(CaseHistory.facts.has_key("appeal_anew"))
    )
    is_present = row.decided_at and all(
        at <= event.written_at for at in (row.decided_at, renewed_at) if at
    )
    if not is_present or row.appeal_notice not in ("", event.document_id):
        return
    row.appeal_notice = event.document_id if event.sent_on else ""
    if event.sent_on is None or not row.may_be_appealed:
        return
    weeks = case.type.definition.appeal_weeks or 3
    deadline = {"appeal_until": appeal_until(letter_arrives(event.sent_on), weeks)}
    if row.decision:
        row.decision = row.decision.model_copy(update=deadline)


def _count_reply_period(case: LockedCase, event: LetterPosted) -> None:
    """Give back the days that the letter waited, and count them as the utility's."""
    row, session = case.row, case.work.session
    letter = letters.find_open(session, row.id)
    if letter is None or event.written_at < letter.sent_at or row.status != "information_requested":
        return
    written_on = local_day(event.written_at)
    delay = ((event.sent_on or written_on) - written_on).days
    letter.unposted = event.sent_on is None
    is_first = local_day(letter.sent_at) == written_on  # not a later addition
    if (
        is_first
        and event.sent_on
        and row.deemed_at
        and row.deemed_at <= start_of_day(event.sent_on)
    ):
        # The letter came too late to restart the six weeks.
        row.complete_at = row.complete_at or clocks.complete_before_wait(session, row)
    if delay == letter.posting_delay:
        return
    last_day = local_day(letter.asked_due_at) + timedelta(days=delay - letter.posting_delay - 1)
    letter.posting_delay = delay
    set_due(case, letter, end_of_day(last_day), end_of_day(push_to_working_day(last_day)))
    if is_first:
        clocks.move_pause(session, row, start_of_day(event.sent_on or written_on))


def _undo_restart(case: LockedCase, event: LetterPosted) -> None:
    """Restore the earlier deemed grant if an answered letter turns out not to have been sent."""
    row, session = case.row, case.work.session
    if event.sent_on or not row.deemed_at or row.status == "information_requested":
        return
    major = [each for each in letters.list_views(session, row.id) if each.severity == "major"]
    if major and major[-1].sent_at <= event.written_at:
        before = clocks.complete_before_wait(session, row, major[-1].sent_at)
        row.complete_at = min(filter(None, (row.complete_at, before)), default=None)


def _notify_step(case: LockedCase, step: CaseHistory, sent_on: date | None) -> None:
    """Record the notice of an extension, or of the warning that the case may be closed."""
    row, session = case.row, case.work.session
    sent_at = start_of_day(sent_on) if sent_on else None
    if step.action == "extend":
        for extension in clocks.list_extensions(session, row):
            if extension.at == step.at:
                extension.notified_at = sent_at
    elif step.action == "remind":
        letter = letters.find_open(session, row.id)
        if letter and letter.overdue_told_at == step.at:
            letter.closes_after = closes_after(sent_at) if sent_at else None

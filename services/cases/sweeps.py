"""What happens by the clock; each sweep handles a few cases a round and returns how many."""

from __future__ import annotations

from datetime import timedelta
from typing import Literal

from services.cases import case_updates, legacy_cases
from services.cases.contract.events.absences import StandInBegan
from services.cases.contract.events.completion import DocumentationReminded
from services.cases.contract.events.dialogue import MessagesWaiting
from services.cases.contract.events.drafts import DraftExpired, DraftExpiring
from services.cases.contract.events.duties import DutyReminded
from services.cases.contract.events.exemptions import FreezeComesUp
from services.cases.contract.events.waiting import (
    CaseLapsed,
    InterimAnswerGiven,
    LapseWarned,
    LetterReminded,
)
from services.cases.domain.deadlines import (
    UNSENT_FILE_LIFETIME,
    closes_after,
    draft_expires_at,
    lapse_warnings,
    lapses_after_warning,
    remind_from,
)
from services.cases.freeze_windows import publish_state
from services.cases.locked_case import LockedCase
from services.cases.model import Case, Letter
from services.cases.store import (
    absences,
    dialogue,
    documents,
    drafts,
    due,
    freeze_reminders,
    freezes,
    message_notices,
    place_words,
)
from services.chassis.db.work import Work
from services.chassis.messages import Actor

LEARNED_FROM = timedelta(days=1)
"""Cases sent in so lately are looked through for new words; more than a restart takes."""


def learn_place_words(work: Work) -> int:
    """Remember the streets of new cases, for searches that are nearly spelled right."""
    return place_words.learn(work.session, work.now - LEARNED_FROM)


def announce_freezes(work: Work) -> int:
    """Publish freezes that were announced, began or ended; guards look at the instants anyway."""
    windows = freezes.lock_changed(work.session, work.now)
    for window in windows:
        publish_state(work, window)
    return len(windows)


def remind_before_freezes(work: Work) -> int:
    """Remind firms with an unanswered letter before supplements are stopped for a while.

    Once for each letter and freeze.
    """
    reminders = freeze_reminders.lock_due(work.session, work.now)
    for window, letter, row in reminders:
        freeze_reminders.add(work.session, window, letter, work.now)
        case = _by_system(work, row)
        facts = {"letter": letter.number, "starts_at": window.starts_at.isoformat()}
        case.note("remind_before_freeze", facts)
        case.emit(
            FreezeComesUp,
            freeze_id=window.id,
            starts_at=window.starts_at,
            ends_at=window.ends_at,
            letter=letter.number,
            due_at=letter.due_at,
        )
    return len(reminders)


def tell_of_messages(work: Work) -> int:
    """Notify a side of messages it has not read, once for all that came in a while."""
    notices = message_notices.lock_due(work.session, work.now)
    for notice, row in notices:
        count = dialogue.count_unread_by_side(work.session, row, notice.side)
        if count:
            _by_system(work, row).emit(MessagesWaiting, to=notice.side, count=count)
        work.session.delete(notice)
    return len(notices)


def remind_of_letters(work: Work) -> int:
    """Remind firms before a deficiency letter's date, and announce closing after it.

    Once for each date a letter has had: one that was moved is reminded of anew.
    """
    handled = 0
    for letter, row in due.lock_unanswered_letters(work.session, work.now):
        if letter.due_at <= work.now:
            if letter.overdue_told_at is None or letter.overdue_told_at < letter.due_at:
                _announce_closing(work, letter, row)
                handled += 1
        elif letter.reminded_of != letter.due_at and _is_reminder_due(letter, work):
            letter.reminded_of = letter.due_at
            _remind(work, letter, row, "before")
            handled += 1
    return handled


def _is_reminder_due(letter: Letter, work: Work) -> bool:
    """Not for a letter so short that the reminder would follow on its heels."""
    remind_at = remind_from(letter.due_at)
    return remind_at <= work.now and letter.sent_at < remind_at


def _announce_closing(work: Work, letter: Letter, row: Case) -> None:
    closing = closes_after(work.now)
    letter.overdue_told_at = work.now
    letter.closes_after = freezes.move_out_of_freezes(work.session, row.utility, closing)
    _remind(work, letter, row, "overdue")


def _remind(work: Work, letter: Letter, row: Case, when: Literal["before", "overdue"]) -> None:
    case = _by_system(work, row)
    case.apply("remind", facts={"letter": letter.number, "when": when})
    case.emit(
        LetterReminded,
        letter=letter.number,
        when=when,
        due_at=letter.due_at,
        closes_after=letter.closes_after,
    )


def remind_of_documentation(work: Work) -> int:
    """Remind firms three working days before papers are due, and once more when they are late."""
    handled = 0
    for row in due.lock_owing_documentation(work.session, work.now):
        if row.due_at is None or remind_from(row.due_at) > work.now:
            continue
        case, late = _by_system(work, row), row.due_at <= work.now
        owed = case.after_approval.checklist().owed
        case.apply("remind_of_documentation", facts={"late": late, "missing": len(owed)})
        row.reminded_at = work.now
        case.emit(DocumentationReminded, late=late, missing=len(owed), due_at=row.due_at)
        handled += 1
    return handled


def remind_of_duties(work: Work) -> int:
    """Remind firms of what a permit obliges them to, before it is due and once it is late."""
    rows = due.lock_duties(work.session, work.now)
    for duty, row in rows:
        case, late = _by_system(work, row), duty.due_at <= work.now
        case.apply("remind_of_duty", facts={"label": duty.terms.label, "late": late})
        duty.remind_at = None if late else duty.due_at
        case.emit(DutyReminded, label=duty.terms.label, late=late, due_at=duty.due_at)
    return len(rows)


def give_interim_answers(work: Work) -> int:
    """Tell firms that have waited a month when they can expect an answer (foreløpig svar).

    Once, and only while the case waits on the utility (forvaltningsloven section 11 a).
    """
    rows = due.lock_interim_answers(work.session, work.now)
    for row in rows:
        case = _by_system(work, row)
        case.apply("answer_interim")
        row.interim_due_at = None
        case.emit(
            InterimAnswerGiven,
            received_at=row.received_at,
            expected_by=row.expected_by,
            given_at=work.now,
        )
    return len(rows)


def expire_drafts(work: Work) -> int:
    """Warn of drafts nobody writes in, and take them away two weeks later; a save starts anew.

    The saves of drafts that have been sent in are deleted too: they were working copies.
    """
    old = due.lock_old_drafts(work.session, work.now)
    expired = due.lock_expired_drafts(work.session, work.now)
    for row in old:
        row.reminded_at = work.now
        row.version += 1
        _by_system(work, row).emit(
            DraftExpiring, expires_at=draft_expires_at(row.updated_at, work.now)
        )
    for row in expired:
        case = _by_system(work, row)
        case.apply("expire")
        case.erase_draft()
        case.emit(DraftExpired)
    return len(old) + len(expired) + drafts.delete_ended(work.session)


def remove_forgotten_files(work: Work) -> int:
    """Have files erased that somebody chose for an answer or a message and never sent.

    A draft's stay for as long as the draft.
    """
    rows = due.lock_with_forgotten_files(work.session, work.now)
    for row in rows:
        forgotten = documents.list_unsent(
            work.session, row.id, before=work.now - UNSENT_FILE_LIFETIME
        )
        _by_system(work, row).remove_files(forgotten)
    return len(rows)


def lapse_approvals(work: Work) -> int:
    """Warn twice of approvals nobody uses, and let them lapse after three years.

    Never without both warnings, however late the sweep is.
    """
    handled = 0
    for row in due.lock_lapsing(work.session, work.now):
        if row.lapses_at is None:
            continue
        warnings = [warning for warning in lapse_warnings(row.lapses_at) if warning <= work.now]
        if row.lapse_warnings < len(warnings):
            _warn_of_lapse(work, row, len(warnings))
        elif row.lapses_at <= work.now:
            case, lapsed_at = _by_system(work, row), row.lapses_at
            case.apply("lapse")
            row.lapses_at = None
            case.emit(CaseLapsed, lapsed_at=lapsed_at)
        else:
            continue
        handled += 1
    return handled


def _warn_of_lapse(work: Work, row: Case, warnings: int) -> None:
    """The last warning gives two weeks, also when it comes late."""
    case = _by_system(work, row)
    case.apply("warn_of_lapse")
    row.lapse_warnings = warnings
    if row.lapses_at is not None and warnings == len(lapse_warnings(row.lapses_at)):
        row.lapses_at = max(row.lapses_at, lapses_after_warning(work.now))
    case.emit(LapseWarned, lapses_at=row.lapses_at)


def update_cases(work: Work) -> int:
    """Go on with what a firm's new name, a merger or a caseworker's leaving changes on cases."""
    return case_updates.continue_next(work)


def bring_legacy_cases(work: Work) -> int:
    """Look at rows of an earlier system's file, and make cases of those that are ready."""
    return legacy_cases.read_next(work) or legacy_cases.bring_next(work)


def find_firms_of_legacy_cases(work: Work) -> int:
    """A firm that was let in later sees the cases it had before."""
    return legacy_cases.find_firms_next(work)


def _by_system(work: Work, row: Case) -> LockedCase:
    """A case the sweep has locked; the system acts, at the case's own utility."""
    return LockedCase(work, row, actor=Actor.system("cases", row.utility))


def tell_stand_ins(work: Work) -> int:
    """Approvers who are away from today on: whoever stands in is told what waits."""
    begun = absences.lock_begun(work.session, work.now)
    for absence in begun:
        absence.told_at = work.now
        told = StandInBegan(
            person_id=absence.person_id,
            name=absences.name(work.session, absence.person_id).name,
            stand_in=absences.name(work.session, absence.stand_in_id),
            ends_at=absence.ends_at,
            waiting=absences.count_waiting(work.session, absence.utility),
        )
        work.emit(told, utility=absence.utility)
    return len(begun)

"""Periodic tasks of deficiency letters."""

from __future__ import annotations

from typing import Literal

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.waiting import (
    LetterReminded,
)
from services.cases.domain.deadlines import (
    closes_after,
    remind_from,
)
from services.cases.model import Case, Letter
from services.cases.store import (
    due,
    freezes,
)
from services.chassis.db.work import Work


def remind_of_letters(work: Work) -> int:
    """Remind firms before a deficiency letter is due, and warn that the case may be closed once it
    is overdue.

    Each is sent once per due date, so a changed date gets a new reminder.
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
    """Return whether the reminder is due; a letter sent after the reminder time gets none."""
    remind_at = remind_from(letter.due_at)
    return remind_at <= work.now and letter.sent_at < remind_at


def _announce_closing(work: Work, letter: Letter, row: Case) -> None:
    closing = freezes.move_out_of_freezes(work.session, row.utility, closes_after(work.now))
    letter.overdue_told_at = work.now
    letter.closes_after = None if row.applicant.is_person else closing  # counted from the posting
    _remind(work, letter, row, "overdue")


def _remind(work: Work, letter: Letter, row: Case, when: Literal["before", "overdue"]) -> None:
    case = lock_as_system(work, row)
    case.apply(
        "remind", facts={"letter": letter.number, "when": when, "due_at": letter.due_at.isoformat()}
    )
    case.emit(
        LetterReminded,
        letter=letter.number,
        when=when,
        due_at=letter.due_at,
        closes_after=letter.closes_after,
    )

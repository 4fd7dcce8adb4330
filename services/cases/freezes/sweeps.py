"""Periodic tasks of freeze windows."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.exemptions import FreezeComesUp
from services.cases.freezes import store
from services.cases.freezes.window import publish_state
from services.cases.store import freezes
from services.chassis.db.work import Work


def announce_freezes(work: Work) -> int:
    """Publish the state changes of freeze windows.

    Submissions are blocked by a window's start and end times, not by this published state.
    """
    windows = freezes.lock_changed(work.session, work.now)
    for window in windows:
        publish_state(work, window)
    return len(windows)


def remind_before_freezes(work: Work) -> int:
    """Remind firms with an unanswered deficiency letter before a freeze blocks supplements.

    One reminder is sent per letter and freeze.
    """
    reminders = store.lock_due(work.session, work.now)
    for window, letter, row in reminders:
        store.add(work.session, window, letter, work.now)
        case = lock_as_system(work, row)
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

"""Periodic tasks of case messages."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.dialogue import MessagesWaiting
from services.cases.messages import store
from services.cases.store import dialogue
from services.chassis.db.work import Work


def notify_of_messages(work: Work) -> int:
    """Notify the firm or the utility of unread messages, with one notification per burst of
    messages.
    """
    notices = store.lock_due(work.session, work.now)
    for notice, row in notices:
        count = dialogue.count_unread_by_side(work.session, row, notice.side)
        if count:
            lock_as_system(work, row).emit(MessagesWaiting, to=notice.side, count=count)
        work.session.delete(notice)
    return len(notices)

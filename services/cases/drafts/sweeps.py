"""Periodic tasks of drafts."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.drafts import DraftExpired, DraftExpiring
from services.cases.domain.deadlines import (
    UNSENT_FILE_LIFETIME,
    draft_expires_at,
)
from services.cases.store import (
    documents,
    drafts,
    due,
)
from services.chassis.db.work import Work


def expire_drafts(work: Work) -> int:
    """Warn about idle drafts and erase them two weeks later; a save restarts the period.

    Also deletes the save history of submitted drafts, which is only working data.
    """
    old = due.lock_old_drafts(work.session, work.now)
    expired = due.lock_expired_drafts(work.session, work.now)
    for row in old:
        row.reminded_at = work.now
        row.version += 1
        lock_as_system(work, row).emit(
            DraftExpiring, expires_at=draft_expires_at(row.updated_at, work.now)
        )
    for row in expired:
        case = lock_as_system(work, row)
        case.apply("expire")
        case.erase_draft()
        case.emit(DraftExpired)
    return len(old) + len(expired) + drafts.delete_ended(work.session)


def remove_abandoned_files(work: Work) -> int:
    """Erase files that were uploaded for an answer or a message but never sent.

    A draft's files are retained as long as the draft.
    """
    rows = due.lock_with_abandoned_files(work.session, work.now)
    for row in rows:
        abandoned = documents.list_unsent(
            work.session, row.id, before=work.now - UNSENT_FILE_LIFETIME
        )
        lock_as_system(work, row).remove_files(abandoned)
    return len(rows)

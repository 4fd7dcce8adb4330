"""Counts the work that waits in documents."""

from __future__ import annotations

from services.chassis.db import waiting_work
from services.chassis.db.work import Work, autocommit
from services.chassis.messages.waiting_work import WaitingWork
from services.documents.archive.store import desk
from services.documents.contract.operations import ListJournal
from services.documents.contract.operations.posting import POSTING_ROLES
from services.documents.contract.operations.waiting_work import GetWaitingWork
from services.documents.journal.store.journals import select_entries
from services.documents.store import posting

_ARCHIVIST = ["archivist"]
_KINDS: waiting_work.Kinds = {
    "letters": (POSTING_ROLES, lambda work: posting.select_unposted(work.actor.utility)),
    "access_requests": (POSTING_ROLES, lambda work: posting.select_unanswered(work.actor.utility)),
    "unfiled": (_ARCHIVIST, lambda work: desk.select_unfiled(work.actor.utility, work.now)),
    "journal": (_ARCHIVIST, lambda work: select_entries(work, ListJournal(view="follow_up"))),
    "shieldings": (_ARCHIVIST, lambda work: select_entries(work, ListJournal(view="ending"))),
    "new_entries": (_ARCHIVIST, lambda work: select_entries(work, ListJournal(view="today"))),
}


@autocommit
def get_waiting_work(_request: GetWaitingWork, work: Work) -> WaitingWork:
    return WaitingWork(counts=waiting_work.count(work, _KINDS))

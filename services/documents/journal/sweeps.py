"""Periodic tasks of the journal."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.documents.journal import letter_shielding
from services.documents.journal.locked_document import LockedDocument
from services.documents.journal.store import registration
from services.documents.store import documents


def register_entries(work: Work) -> int:
    """Give accepted entries their running number for the year, and their correspondent.

    Numbering here keeps concurrent submissions from waiting for one counter.
    """
    return registration.register_next(work.session)


def lift_ended_shieldings(work: Work) -> int:
    """Lift shieldings whose last day has passed. Locked documents are left for the next run."""
    found = documents.lock_ended_shieldings(work.session, work.now)
    for shielding, row in found:
        system = Actor.system("documents", row.utility)
        letter_shielding.expire(LockedDocument(work, row, shielding), system)
    for case_id, utility in sorted({(row.case_id, row.utility) for _, row in found}):
        letter_shielding.relax_letters(work, case_id, "ended", Actor.system("documents", utility))
    return len(found)

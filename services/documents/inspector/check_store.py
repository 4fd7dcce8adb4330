"""Nightly integrity check: compare the object store with the journal and re-hash a share of the
files.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import islice

from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.objects import (
    CONTENTS,
    Listed,
    NoSuchObject,
    StoreFailed,
    content_key,
    hash_in,
    measure,
)
from services.documents.contract.stored_files import FileFault, StoreFaultKind
from services.documents.files.store import stored_files
from services.documents.files.store.uploads import GRACE, LIFETIME
from services.documents.inspector.metrics import LAST_BACKUP, STORE_FAULTS
from services.documents.inspector.quarantine import inspector
from services.documents.model import Document, StoreFault
from services.documents.settings import documents_settings
from services.documents.store.files import last_backup, lock_content, objects

log = logger(__name__)
BATCH_SIZE = 1000
LAST = "g"
"""A sentinel that sorts after every hexadecimal hash."""
LEASE = timedelta(minutes=10)
"""The lease on one batch. A slower batch may be checked twice, which is harmless."""
START_HOUR = 1
"""The check's start hour in Oslo time, chosen to avoid daylight saving changes."""
UNCLAIMED_RETENTION = timedelta(days=30)
"""Retention of orphaned files, so that restoring an old database backup does not delete newer
files.
"""


@dataclass(frozen=True)
class Step:
    """One batch of the integrity check: a hash range as seen by the store and by the database."""

    round: int
    after: str
    end: str
    stored: Mapping[str, Listed]
    named: Mapping[str, bool]
    """The hashes that documents refer to, each mapped to whether an accepted document has it."""
    faults: Mapping[str, StoreFaultKind]

    def to_read(self, nights: int) -> list[str]:
        """Return the hashes to verify: missing or faulty files, plus one in `nights` of the
        others.
        """
        accepted = {sha256 for sha256, is_accepted in self.named.items() if is_accepted}
        doubtful = (accepted - self.stored.keys()) | (self.faults.keys() - self._unclaimed())
        turn = self.round % nights
        share = {sha256 for sha256 in accepted if int(sha256[:8], 16) % nights == turn}
        return sorted(doubtful | share)

    def unclaimed(self, now: datetime) -> list[Listed]:
        """Return the orphaned objects that are too old to belong to an upload in progress."""
        young = now - LIFETIME - GRACE
        found = [self.stored[sha256] for sha256 in sorted(self._unclaimed())]
        return [listed for listed in found if listed.written_at < young]

    def _unclaimed(self) -> set[str]:
        return self.stored.keys() - self.named.keys()


def check_next_files() -> int:
    """Check the next batch if one is due, resuming after a crash.

    Return 1 if a batch was checked.
    """
    with begin(inspector()) as work:
        _update_metrics(work)
        claimed = stored_files.claim_step(work.session, work.now, work.now + LEASE)
    if claimed is None:
        return 0
    step = _step(*claimed)
    for listed in step.unclaimed(work.now):
        _handle_unclaimed(listed)
    for sha256 in step.to_read(documents_settings().nights_to_read_all):
        verify_file(sha256)
    _save_progress(step)
    return 1


def _step(round: int, after: str) -> Step:
    """Load a batch.

    The store is listed before the database, so that a new file is not seen as orphaned.
    """
    walk = objects().walk(CONTENTS, content_key(after) if after else "")
    listed = list(islice(walk, BATCH_SIZE))
    stored = {sha256: each for each in listed if (sha256 := hash_in(each.key))}
    with begin(inspector()) as work:
        named = stored_files.referenced_hashes_after(work.session, after, BATCH_SIZE)
        ends = [max(stored, default=LAST)] if len(listed) == BATCH_SIZE else []
        ends += [max(named)] if len(named) == BATCH_SIZE else []
        end = min(ends, default=LAST)
        faults = stored_files.faults(work.session, after, end)
    return Step(
        round=round,
        after=after,
        end=end,
        stored={sha256: each for sha256, each in stored.items() if sha256 <= end},
        named={sha256: accepted for sha256, accepted in named.items() if sha256 <= end},
        faults=faults,
    )


def verify_file(sha256: str) -> None:
    """Re-hash a stored file and record or clear its fault."""
    found = _fault(sha256)
    with begin(inspector()) as work:
        lock_content(work.session, sha256)
        documents = stored_files.with_content(work.session, sha256)
        fault = found if documents else None
        known = stored_files.replace_fault(work.session, sha256, fault, work.now)
        if fault != known and (fault or known != "unclaimed"):
            for document in documents:
                _record(work, document, fault)


def _fault(sha256: str, tries: int = 2) -> FileFault | None:
    """Return a file's fault, if any.

    A read error counts as damage if the store is reachable and allows access.
    """
    try:
        found = measure(objects().get(content_key(sha256)))
    except NoSuchObject:
        return "missing"
    except Exception as problem:
        if isinstance(problem, StoreFailed) and problem.reason != "unavailable":
            raise
        objects().ensure_reachable()
        log.warning("stored_file_unreadable", sha256=sha256, problem=type(problem).__name__)
        return _fault(sha256, tries - 1) if tries > 1 else "damaged"
    return None if found.sha256 == sha256 else "damaged"


def _record(work: Work, document: Document, fault: FileFault | None) -> None:
    """Record a file's fault or recovery in its case's audit log and in the application log."""
    chain, utility = f"case:{document.case_id}", document.utility
    facts = {"document_id": document.id, "sha256": document.sha256}
    if fault == "missing":
        work.record("file_missing", chain=chain, utility=utility, facts=facts)
    elif fault == "damaged":
        work.record("file_damaged", chain=chain, utility=utility, facts=facts)
    else:
        work.record("file_whole_again", chain=chain, utility=utility, facts=facts)
    log.warning("stored_file", fault=fault or "none", **facts)


def _handle_unclaimed(listed: Listed) -> None:
    """Record an orphaned object when first found, and delete it after the retention period."""
    sha256 = hash_in(listed.key) or ""
    chain, facts = f"stored:{sha256}", {"sha256": sha256, "size": listed.size}
    with begin(inspector()) as work:
        lock_content(work.session, sha256)
        if stored_files.is_referenced(work.session, sha256):
            return
        known = work.session.get(StoreFault, sha256)
        if known is None or known.fault != "unclaimed":
            stored_files.replace_fault(work.session, sha256, "unclaimed", work.now)
            work.record("file_unclaimed", chain=chain, facts=facts)
        elif max(known.found_at, listed.written_at) < work.now - UNCLAIMED_RETENTION:
            objects().delete(listed.key)
            stored_files.replace_fault(work.session, sha256, None, work.now)
            work.record("file_erased", chain=chain, facts=facts)


def _save_progress(step: Step) -> None:
    """Save the check's progress, unless another inspector has already advanced it."""
    with begin(inspector()) as work:
        check = stored_files.lock_check(work.session)
        if (check.round, check.position) != (step.round, step.after):
            return
        if step.end == LAST:
            check.round, check.position, check.ended_at = step.round + 1, "", work.now
            check.due_at = next_night(work.now)
        else:
            check.position, check.due_at = step.end, work.now


def next_night(now: datetime) -> datetime:
    """Return the start time of the next nightly check."""
    tonight = now.astimezone(OSLO).replace(hour=START_HOUR, minute=0, second=0, microsecond=0)
    return tonight if tonight > now else tonight + timedelta(days=1)


def _update_metrics(work: Work) -> None:
    counts = stored_files.count_faults(work.session)
    for kind in ("missing", "damaged", "unclaimed"):
        STORE_FAULTS.labels(kind).set(counts.get(kind, 0))
    saved_at = last_backup()
    LAST_BACKUP.set(saved_at.timestamp() if saved_at else 0)

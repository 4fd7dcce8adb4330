"""Every night the store is compared with the journal, and a share of the files is read whole."""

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
AT_ONCE = 1000
LAST = "g"
"""After every hash."""
LEASE = timedelta(minutes=10)
"""A step that takes longer may be done twice, which does no harm."""
BEGINS_AT = 1
"""Hour in Oslo; none of the two that summer time moves."""
UNCLAIMED_KEPT = timedelta(days=30)
"""So that a database restored from an old backup costs no file that is newer."""


@dataclass(frozen=True)
class Step:
    """Hashes that follow each other: what the store has, and what documents say."""

    round: int
    after: str
    end: str
    stored: Mapping[str, Listed]
    named: Mapping[str, bool]
    """Whether an accepted document has those bytes; others only say that they will or did."""
    faults: Mapping[str, StoreFaultKind]

    def to_read(self, nights: int) -> list[str]:
        """What is missing or was found faulty, and this round's share of all others."""
        accepted = {sha256 for sha256, is_accepted in self.named.items() if is_accepted}
        doubtful = (accepted - self.stored.keys()) | (self.faults.keys() - self._unclaimed())
        turn = self.round % nights
        share = {sha256 for sha256 in accepted if int(sha256[:8], 16) % nights == turn}
        return sorted(doubtful | share)

    def unclaimed(self, now: datetime) -> list[Listed]:
        """What no document has, and no upload can be about to have."""
        young = now - LIFETIME - GRACE
        found = [self.stored[sha256] for sha256 in sorted(self._unclaimed())]
        return [listed for listed in found if listed.written_at < young]

    def _unclaimed(self) -> set[str]:
        return self.stored.keys() - self.named.keys()


def check_next_files() -> int:
    """The next step of the night's round, if one is due; it goes on where a killed one was."""
    with begin(inspector()) as work:
        _tell_numbers(work)
        claimed = stored_files.claim_step(work.session, work.now, work.now + LEASE)
    if claimed is None:
        return 0
    step = _step(*claimed)
    for listed in step.unclaimed(work.now):
        _look_at_unclaimed(listed)
    for sha256 in step.to_read(documents_settings().nights_to_read_all):
        look_at(sha256)
    _go_on(step)
    return 1


def _step(round: int, after: str) -> Step:
    """Listed before documents are asked, so that a file that comes in between is in both."""
    walk = objects().walk(CONTENTS, content_key(after) if after else "")
    listed = list(islice(walk, AT_ONCE))
    stored = {sha256: each for each in listed if (sha256 := hash_in(each.key))}
    with begin(inspector()) as work:
        named = stored_files.named_after(work.session, after, AT_ONCE)
        ends = [max(stored, default=LAST)] if len(listed) == AT_ONCE else []
        ends += [max(named)] if len(named) == AT_ONCE else []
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


def look_at(sha256: str) -> None:
    """Read the bytes whole, and note what is wrong with them, or no longer is."""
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
    """A file that cannot be read while the store is reachable is damaged, unless it is denied."""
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
    """In the trail of its case, and for whoever watches the logs."""
    chain, utility = f"case:{document.case_id}", document.utility
    facts = {"document_id": document.id, "sha256": document.sha256}
    if fault == "missing":
        work.record("file_missing", chain=chain, utility=utility, facts=facts)
    elif fault == "damaged":
        work.record("file_damaged", chain=chain, utility=utility, facts=facts)
    else:
        work.record("file_whole_again", chain=chain, utility=utility, facts=facts)
    log.warning("stored_file", fault=fault or "none", **facts)


def _look_at_unclaimed(listed: Listed) -> None:
    """Noted when it is first found, and erased when it has been so for long."""
    sha256 = hash_in(listed.key) or ""
    chain, facts = f"stored:{sha256}", {"sha256": sha256, "size": listed.size}
    with begin(inspector()) as work:
        lock_content(work.session, sha256)
        if stored_files.is_named(work.session, sha256):
            return
        known = work.session.get(StoreFault, sha256)
        if known is None or known.fault != "unclaimed":
            stored_files.replace_fault(work.session, sha256, "unclaimed", work.now)
            work.record("file_unclaimed", chain=chain, facts=facts)
        elif max(known.found_at, listed.written_at) < work.now - UNCLAIMED_KEPT:
            objects().delete(listed.key)
            stored_files.replace_fault(work.session, sha256, None, work.now)
            work.record("file_erased", chain=chain, facts=facts)


def _go_on(step: Step) -> None:
    """Unless another has gone on from here already."""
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
    """When the next round begins."""
    tonight = now.astimezone(OSLO).replace(hour=BEGINS_AT, minute=0, second=0, microsecond=0)
    return tonight if tonight > now else tonight + timedelta(days=1)


def _tell_numbers(work: Work) -> None:
    counts = stored_files.count_faults(work.session)
    for kind in ("missing", "damaged", "unclaimed"):
        STORE_FAULTS.labels(kind).set(counts.get(kind, 0))
    saved_at = last_backup()
    LAST_BACKUP.set(saved_at.timestamp() if saved_at else 0)

"""Rescanning of accepted files after the virus signatures are updated."""

from __future__ import annotations

from services.chassis.db.locks import try_lock
from services.chassis.db.transaction import begin
from services.chassis.logging import logger
from services.chassis.objects import content_key
from services.documents.files.store import virus_checks
from services.documents.inspector.metrics import RESCANNED
from services.documents.inspector.quarantine import inspector
from services.documents.inspector.virus_checks import check_content, current_signatures
from services.documents.inspector.waiting import count_waiting
from services.documents.journal.locked_document import LockedDocument
from services.documents.store import documents
from services.documents.store.files import objects

log = logger(__name__)


class Rescanner:
    """Rescans stored content one hash at a time, starting over after the last.

    Content that cannot be scanned, or that another inspector is scanning, is skipped until the next
    pass. Quarantined files take priority.
    """

    def __init__(self) -> None:
        self._after = ""

    def take_next(self) -> int:
        """Rescan one hash.

        Return 0 if none is due, new files are waiting or the scanner is down.
        """
        if count_waiting().files:
            return 0
        signatures = current_signatures()
        if signatures is None:
            return 0
        with begin(inspector()) as work:
            sha256 = virus_checks.find_next(work.session, signatures, self._after)
        self._after = sha256 or ""
        if sha256 is None:
            return 0
        try:
            with try_lock(f"rescan:{sha256}") as is_held:
                if not is_held:
                    return 1
                outcome = _rescan(sha256, signatures)
        except Exception as problem:
            outcome = "no_verdict"
            log.warning("rescan_failed", sha256=sha256, problem=type(problem).__name__)
        RESCANNED.labels(outcome).inc()
        return 1


def _rescan(sha256: str, signatures: str) -> str:
    """Rescan content and return the outcome.

    Only a virus causes an accepted file to be withdrawn.
    """
    verdict = check_content(sha256, objects().get(content_key(sha256)), signatures)
    if verdict.reason == "infected":
        withdraw(sha256, verdict.finding)
    elif verdict.reason is None:
        restore(sha256)
    return verdict.reason or "clean"


def withdraw(sha256: str, finding: str) -> None:
    """Withdraw every accepted document with this hash, across all utilities."""
    with begin(inspector()) as work:
        for row in documents.lock_with_content(work.session, sha256, documents.is_accepted()):
            shielding = documents.find_shielding(work.session, row.id)
            LockedDocument(work, row, shielding).withdraw(finding)
            log.warning("document_withdrawn", document_id=row.id, finding=finding)


def restore(sha256: str) -> None:
    """Restore documents that were withdrawn because of a false positive."""
    with begin(inspector()) as work:
        for row in documents.lock_with_content(work.session, sha256, documents.is_withdrawn()):
            shielding = documents.find_shielding(work.session, row.id)
            LockedDocument(work, row, shielding).restore()
            log.info("document_restored", document_id=row.id)

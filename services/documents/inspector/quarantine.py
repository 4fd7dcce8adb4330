"""Claiming, accepting and rejecting quarantined files, each in its own transaction."""

from __future__ import annotations

import threading
from dataclasses import dataclass
from datetime import timedelta

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.documents.catalogue import kinds
from services.documents.contract.surveys import SurveyCase, SurveyReport
from services.documents.contract.types import RejectionReason
from services.documents.files.store import uploads
from services.documents.journal.locked_document import LockedDocument
from services.documents.model import Upload
from services.documents.settings import documents_settings
from services.documents.store import documents, letters
from services.documents.store.files import ensure_stored

MAX_ATTEMPTS = 5
MIN_LEASE = timedelta(seconds=65)
"""The minimum lease on a file. Must exceed `isolation.DEADLINE_SECONDS`."""
MIN_BYTES_PER_SECOND = 4 * 1024 * 1024
RETRY_PAUSE = timedelta(seconds=5)
MAX_PAUSE = timedelta(minutes=10)
_claim_lock = threading.Lock()


def inspector(utility: str = "") -> Actor:
    """Return the system actor under which the inspector appears in the audit log."""
    return Actor.system("documents-inspector", utility)


@dataclass(frozen=True)
class Claim:
    """A quarantined file leased to this process. Another may claim it when the lease expires."""

    document_id: str
    utility: str
    filename: str
    kind: str
    size: int
    sha256: str | None
    parts: list[str]
    survey_case: SurveyCase | None
    """The case details that a survey file is validated against."""
    coordinate_system: int
    """The EPSG code of the utility's coordinate system."""
    attempts: int

    @property
    def is_exhausted(self) -> bool:
        """Whether the file has used up its inspection attempts and should be rejected."""
        return self.attempts > MAX_ATTEMPTS


def claim_next() -> Claim | None:
    """Lease the longest-waiting file and commit the attempt before inspection starts.

    Claims are serialised so that each sees the others' leases when applying the per-sender limit.
    """
    with _claim_lock, begin(inspector()) as work:
        max_per_sender = documents_settings().inspectors - 1
        document = documents.lock_next_to_inspect(work.session, work.now, max_per_sender)
        if document is None:
            return None
        document.attempts += 1
        slow = timedelta(seconds=document.size / MIN_BYTES_PER_SECOND)
        document.leased_until = work.now + MIN_LEASE + slow
        upload = work.session.get_one(Upload, document.upload_id)
        return Claim(
            document_id=document.id,
            utility=document.utility,
            filename=document.filename,
            kind=document.kind,
            size=document.size,
            sha256=document.sha256,
            parts=uploads.part_keys(upload),
            survey_case=SurveyCase(**upload.survey_case) if upload.survey_case else None,
            coordinate_system=letters.coordinate_system_of(work.session, document.utility),
            attempts=document.attempts,
        )


def accept(claim: Claim, sha256: str, report: SurveyReport | None) -> bool:
    """Accept a file whose content is stored. Return False if another inspector finished first.

    Raises NoSuchObject if the content was deleted meanwhile along with an identical removed file.
    """
    format = kinds.format_of(claim.filename)
    with begin(inspector(claim.utility)) as work:
        document = LockedDocument.load_quarantined(work, claim.document_id)
        if document is None or format is None:
            return False
        ensure_stored(work.session, sha256)
        document.accept(sha256, format, report)
        return True


def reject(claim: Claim, reason: RejectionReason) -> bool:
    """Mark a file as rejected, with the reason. A periodic task later deletes its parts."""
    with begin(inspector(claim.utility)) as work:
        document = LockedDocument.load_quarantined(work, claim.document_id)
        if document is None:
            return False
        document.reject(reason)
        return True


def extend_lease(claim: Claim) -> None:
    """Extend the lease on a file under inspection, unless another inspector has taken it over."""
    with begin(inspector(claim.utility)) as work:
        row = documents.lock_quarantined(work.session, claim.document_id)
        if row is not None and row.attempts == claim.attempts:
            row.leased_until = work.now + MIN_LEASE


def release(claim: Claim, *, counted: bool, back_off: bool = False) -> None:
    """Release a file without a verdict. Pass `counted=False` if the file was not at fault.

    With `back_off` the retry delay equals the time already waited, so that a file that crashes the
    virus scanner does not do so continuously.
    """
    with begin(inspector(claim.utility)) as work:
        row = documents.lock_quarantined(work.session, claim.document_id)
        if row is not None and row.attempts == claim.attempts:
            row.attempts -= 0 if counted else 1
            waited = min(work.now - row.created_at, MAX_PAUSE) if back_off else RETRY_PAUSE
            row.leased_until = work.now + max(waited, RETRY_PAUSE)

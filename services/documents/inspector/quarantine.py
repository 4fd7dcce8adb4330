"""Claiming a file of the quarantine, and what becomes of it; each in a transaction of its own."""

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
SHORTEST_LEASE = timedelta(seconds=65)
"""Longer than a file is waited for (`isolation.DEADLINE_SECONDS`)."""
MIN_BYTES_A_SECOND = 4 * 1024 * 1024
RETRY_PAUSE = timedelta(seconds=5)
LONGEST_PAUSE = timedelta(minutes=10)
_claim_lock = threading.Lock()


def inspector(utility: str = "") -> Actor:
    """Who the trail says it was."""
    return Actor.system("documents-inspector", utility)


@dataclass(frozen=True)
class Claim:
    """A file this process inspects until its lease ends; then another may."""

    document_id: str
    utility: str
    filename: str
    kind: str
    size: int
    sha256: str | None
    parts: list[str]
    survey_case: SurveyCase | None
    """What a survey is checked against."""
    coordinate_system: int
    """Its utility's."""
    attempts: int

    @property
    def is_exhausted(self) -> bool:
        """It has ended every inspector that tried: there is no point in one more."""
        return self.attempts > MAX_ATTEMPTS


def claim_next() -> Claim | None:
    """Count an attempt at the file that has waited longest; committed before it is tried.

    One claim at a time, as each must see whose files the others took.
    """
    with _claim_lock, begin(inspector()) as work:
        most_of_one = documents_settings().inspectors - 1
        document = documents.lock_next_to_inspect(work.session, work.now, most_of_one)
        if document is None:
            return None
        document.attempts += 1
        slow = timedelta(seconds=document.size / MIN_BYTES_A_SECOND)
        document.leased_until = work.now + SHORTEST_LEASE + slow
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
    """Its bytes are stored under their hash: it may be read. False when another was faster.

    Raises NoSuchObject when they were erased meanwhile with an equal file that was removed.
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
    """The row stays with the reason; its parts go with the next sweep of the staging."""
    with begin(inspector(claim.utility)) as work:
        document = LockedDocument.load_quarantined(work, claim.document_id)
        if document is None:
            return False
        document.reject(reason)
        return True


def keep_lease(claim: Claim) -> None:
    """It is still being looked into; nothing when another has taken it over."""
    with begin(inspector(claim.utility)) as work:
        row = documents.lock_quarantined(work.session, claim.document_id)
        if row is not None and row.attempts == claim.attempts:
            row.leased_until = work.now + SHORTEST_LEASE


def give_back(claim: Claim, *, counted: bool, back_off: bool = False) -> None:
    """No verdict. What was not the file's fault does not count as an attempt at it.

    With `back_off` it waits as long again as it has waited, so one that ends the virus scanner
    does not end it all the time.
    """
    with begin(inspector(claim.utility)) as work:
        row = documents.lock_quarantined(work.session, claim.document_id)
        if row is not None and row.attempts == claim.attempts:
            row.attempts -= 0 if counted else 1
            waited = min(work.now - row.created_at, LONGEST_PAUSE) if back_off else RETRY_PAUSE
            row.leased_until = work.now + max(waited, RETRY_PAUSE)

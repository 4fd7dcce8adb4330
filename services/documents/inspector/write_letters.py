"""The inspector's letter job: claim, render, store and journal. Receipts are rendered when idle."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta

from services.chassis import faults
from services.chassis.db.transaction import begin
from services.chassis.db.wording import wording_at
from services.chassis.i18n import as_language
from services.chassis.ids import new_id
from services.chassis.logging import logger
from services.documents.inspector.idle import machine_is_idle
from services.documents.inspector.metrics import LETTERS
from services.documents.inspector.quarantine import inspector
from services.documents.journal.letter_shielding import shield_new
from services.documents.letters import issuing
from services.documents.letters.content import CONTENTS
from services.documents.letters.letter import Letter, compose
from services.documents.model import LetterJob, Utility
from services.documents.store import documents, letters
from services.documents.store.files import store_content

log = logger(__name__)
FIRST_PAUSE = timedelta(seconds=10)
MAX_PAUSE = timedelta(minutes=10)


@dataclass(frozen=True)
class Claim:
    """A letter job leased to this process. Another may claim it when the lease expires."""

    job: LetterJob
    sender: Utility
    wording: object
    """The utility's wording when the letter was queued, so that a retry gives the same letter."""


def write_next_letter() -> int:
    """Render and issue the next queued letter, if any. Failed jobs are retried indefinitely.

    After a crash the job is retried when its lease expires. This is safe because rendering is
    deterministic and only one worker can mark the job as done.
    """
    claim = _claim_next()
    if claim is None:
        return 0
    job = claim.job
    try:
        content = CONTENTS[job.letter].model_validate(job.content)
        letter = compose(
            content,
            as_language(job.language),
            claim.sender.name,
            claim.wording,
            claim.sender.letterhead,
        )
        sha256 = store_content(letter.pdf)
    except Exception:
        log.exception("letter_not_written", letter=job.letter, job_id=job.id)
        return 1
    faults.point("between-letter-and-row")
    if _enter(claim, letter, sha256):
        LETTERS.labels(job.letter).inc()
        log.info("letter_issued", letter=job.letter, job_id=job.id)
    return 1


def _claim_next() -> Claim | None:
    with begin(inspector()) as work:
        found = letters.lock_next(work.session, work.now)
        if found is None:
            return None
        job, sender = found
        job.attempts += 1
        job.leased_until = work.now + min(FIRST_PAUSE * 2 ** min(job.attempts, 10), MAX_PAUSE)
        wording = wording_at(work.session, job.utility, job.letter, job.language, job.created_at)
        return Claim(job, sender, wording)


def _enter(claim: Claim, letter: Letter, sha256: str) -> bool:
    """Enter the letter in the journal, complete the job and publish the event in one
    transaction.
    """
    with begin(inspector(claim.job.utility)) as work:
        job = letters.lock_unwritten(work.session, claim.job.id)
        if job is None:
            return False
        job.done_at, job.document_id = work.now, new_id()
        issuing.enter(
            work, letter, job.document_id, job.case_id, sha256=sha256, size=len(letter.pdf)
        )
        shield_new(work, job.case_id, [job.document_id])
        return True


def typeset_receipts_when_idle() -> int:
    """Render the oldest receipt that has no PDF yet, if the machine is idle."""
    return typeset_next_receipt() if machine_is_idle() else 0


def typeset_next_receipt() -> int:
    """Render one pending receipt, so that its layout version can eventually be removed."""
    with begin(inspector()) as work:
        row = documents.lock_next_to_typeset(work.session)
        if row is None:
            return 0
        issuing.typeset_receipt(work, row)
        return 1

"""The inspector's file job: claim, assemble, inspect, scan for viruses, store and publish."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import BinaryIO

from services.chassis import clock, faults
from services.chassis.logging import logger
from services.chassis.objects import NoSuchObject, Stored, content_key
from services.documents.catalogue import kinds
from services.documents.inspection.expectations import expected_of
from services.documents.inspection.isolation import InspectionFailed, inspect_isolated
from services.documents.inspection.subject import Rejected, Subject
from services.documents.inspection.virus_scanner import NoAnswer
from services.documents.inspector import quarantine
from services.documents.inspector.metrics import INSPECTED, INSPECTION_SECONDS, INTERRUPTED
from services.documents.inspector.quarantine import Claim
from services.documents.inspector.virus_checks import check_content, current_signatures
from services.documents.store.files import objects, staging_file

CHUNK = 256 * 1024
log = logger(__name__)
ERRORS_WITH_SAFE_MESSAGE = (InspectionFailed, NoAnswer)


@contextmanager
def assembled(parts: Sequence[str]) -> Iterator[tuple[BinaryIO, Stored]]:
    """Join the parts in a temporary file and yield it with its size and SHA-256.

    Raises NoSuchObject if a part is missing.
    """
    with staging_file() as file:
        digest, size = hashlib.sha256(), 0
        for part in parts:
            for chunk in objects().get(part):
                digest.update(chunk)
                size += len(chunk)
                file.write(chunk)
        file.flush()
        yield file, Stored(size, digest.hexdigest())


def chunks_of(file: BinaryIO) -> Iterator[bytes]:
    """Yield the file's content in chunks, from the start."""
    file.seek(0)
    while chunk := file.read(CHUNK):
        yield chunk


def inspect_next_file() -> int:
    """Inspect the next quarantined file, if any. No file is claimed while ClamAV is unavailable.

    After a crash the file stays in quarantine and is retried when its lease expires. The content is
    stored under its hash before the row is updated, and storing is idempotent.
    """
    signatures = current_signatures()
    claim = quarantine.claim_next() if signatures else None
    if signatures is None or claim is None:
        return 0
    if claim.is_exhausted:
        _log_verdict(claim, "unreadable", quarantine.reject(claim, "unreadable"))
        return 1
    started = clock.monotonic()
    try:
        _inspect(claim, signatures)
    except NoAnswer as problem:
        _note_interruption(claim, problem)
        quarantine.release(claim, counted=False, back_off=True)
    except (NoSuchObject, InspectionFailed) as problem:
        _note_interruption(claim, problem)
        quarantine.release(claim, counted=True)
    except Exception as problem:
        _note_interruption(claim, problem)
        quarantine.release(claim, counted=False)
    INSPECTION_SECONDS.observe(clock.monotonic() - started)
    return 1


def _inspect(claim: Claim, signatures: str) -> None:
    with assembled(claim.parts) as (file, stored):
        subject = Subject(
            file=file,
            format=kinds.allowed_format(claim.filename, claim.kind),
            announced_size=claim.size,
            promised_sha256=claim.sha256,
            size=stored.size,
            sha256=stored.sha256 or "",
            expected=expected_of(claim.filename, claim.survey_case, claim.coordinate_system),
        )
        faults.point("inspection")
        try:
            report = inspect_isolated(subject)
            _ensure_no_virus(claim, subject, signatures)
        except Rejected as rejection:
            _log_verdict(claim, rejection.reason, quarantine.reject(claim, rejection.reason))
            return
        objects().put(content_key(subject.sha256), chunks_of(file), subject.size)
        faults.point("between-object-and-row")
        _log_verdict(claim, "accepted", quarantine.accept(claim, subject.sha256, report))


def _ensure_no_virus(claim: Claim, subject: Subject, signatures: str) -> None:
    """Scan for viruses, last because it is the slowest step. Raises Rejected or NoAnswer."""
    verdict = check_content(
        subject.sha256,
        chunks_of(subject.file),
        signatures,
        still_waiting=lambda: quarantine.extend_lease(claim),
    )
    if verdict.reason:
        log.info("virus_scan_rejected", document_id=claim.document_id, finding=verdict.finding)
        raise Rejected(verdict.reason)


def _log_verdict(claim: Claim, outcome: str, is_ours: bool) -> None:
    if is_ours:
        INSPECTED.labels(outcome).inc()
        log.info("file_inspected", document_id=claim.document_id, outcome=outcome)


def _note_interruption(claim: Claim, problem: Exception) -> None:
    INTERRUPTED.labels(type(problem).__name__).inc()
    log.warning(
        "inspection_interrupted",
        document_id=claim.document_id,
        attempts=claim.attempts,
        problem=str(problem)
        if isinstance(problem, ERRORS_WITH_SAFE_MESSAGE)
        else type(problem).__name__,
    )

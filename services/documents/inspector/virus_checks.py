"""Virus scanning with results cached per content hash and signature version."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from services.chassis.db.transaction import begin
from services.chassis.logging import logger
from services.documents.files.store import virus_checks
from services.documents.inspection import virus_scanner
from services.documents.inspection.virus_scanner import NoAnswer, Verdict, signatures_built
from services.documents.inspector.metrics import SCANNER_AVAILABLE, SIGNATURES_BUILT
from services.documents.inspector.quarantine import inspector

log = logger(__name__)


def current_signatures() -> str | None:
    """Return the scanner's signature version, or None if the scanner is unavailable."""
    try:
        signatures = virus_scanner.signatures()
    except NoAnswer as problem:
        SCANNER_AVAILABLE.set(0)
        log.warning("virus_scanner_unavailable", problem=str(problem))
        return None
    SCANNER_AVAILABLE.set(1)
    if built := signatures_built(signatures):
        SIGNATURES_BUILT.set(built.timestamp())
    return signatures


def check_content(
    sha256: str,
    chunks: Iterable[bytes],
    signatures: str,
    still_waiting: Callable[[], None] = lambda: None,
) -> Verdict:
    """Return the cached virus verdict, or scan the content and cache it. Raises NoAnswer."""
    with begin(inspector()) as work:
        known = virus_checks.find(work.session, sha256, signatures)
    if known is not None:
        return known
    verdict = virus_scanner.scan(chunks, still_waiting)
    with begin(inspector()) as work:
        virus_checks.save(work.session, sha256, signatures, verdict, work.now)
        # Another inspector may have stored a verdict from newer signatures meanwhile.
        return virus_checks.find(work.session, sha256, signatures) or verdict

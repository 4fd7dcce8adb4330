"""Parsing of ClamAV's replies."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from typing import NamedTuple

from services.documents.contract.types import RejectionReason

_FOUND = re.compile(r"stream: (\S+) FOUND")
_INCOMPLETE_SCAN_REASONS: dict[str, RejectionReason] = {
    "Heuristics.Encrypted.": "encrypted",
    "Heuristics.Limits.Exceeded.MaxScanTime": "too_complex",
    "Heuristics.Limits.Exceeded": "nested",
    "Portal.Unseen.": "nested",
}
"""Prefixes of ClamAV findings that mean a file could not be scanned completely.

`Portal.Unseen.` comes from our own signatures in `deploy/clamav/unseen.ndb`.
"""


class Verdict(NamedTuple):
    """A scan result: the rejection reason (None if clean) and the scanner's name for the
    finding.
    """

    reason: RejectionReason | None
    finding: str = ""


def parse_verdict(answer: str) -> Verdict | None:
    """Parse a ClamAV scan reply into a verdict, or return None if it is not recognised."""
    if answer == "stream: OK":
        return Verdict(None)
    if answer.startswith("INSTREAM size limit exceeded"):
        return Verdict("too_complex", answer)
    found = _FOUND.fullmatch(answer)
    if found is None:
        return None
    for beginning, reason in _INCOMPLETE_SCAN_REASONS.items():
        if found[1].startswith(beginning):
            return Verdict(reason, found[1])
    return Verdict("infected", found[1])


def signatures_built(version: str) -> datetime | None:
    """Parse the signatures' build time from `ClamAV 1.4.6/27500/Sat Dec 26 09:00:00 2026`.

    Return None if the scanner has not loaded the `daily` database. The time is the scanner's local
    time, read as UTC.
    """
    try:
        return datetime.strptime(version.rpartition("/")[2], "%a %b %d %H:%M:%S %Y").replace(
            tzinfo=UTC
        )
    except ValueError:
        return None

"""Checks of the virus scanner's address, signatures and limits."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Iterator
from datetime import timedelta

from deploy.clamav.signatures import TEST_FILE
from deploy.doctor.check import Problem
from services.chassis import clock
from services.chassis.settings import settings
from services.documents.inspection.virus_scanner import NoAnswer, scan, signatures, signatures_built
from services.documents.settings import documents_settings

SIGNATURE_AGE = timedelta(days=7)
"""ClamAV's own limit for its "database is older" warning."""
NESTING = 20
"""The depth of the nested test archive, above ClamAV's default MaxRecursion of 17."""


def check_scanner() -> Iterator[Problem]:
    """Check that ClamAV detects EICAR, flags unscannable files and has recent signatures."""
    try:
        version = signatures()
        if _scan(TEST_FILE) != "infected":
            yield Problem("blind")
        if _scan(_encrypted_zip()) != "encrypted":
            yield Problem("option_off", {"option": "AlertEncrypted"})
        if _scan(_nested_zip()) != "nested":
            yield Problem("option_off", {"option": "AlertExceedsMax"})
    except NoAnswer as error:
        yield Problem(
            "no_answer", {"server": documents_settings().virus_scanner, "reason": str(error)}
        )
        return
    built = signatures_built(version)
    if settings().environment == "production" and built and clock.now() - built > SIGNATURE_AGE:
        yield Problem("old_signatures", {"version": version})


def _scan(content: bytes) -> str | None:
    return scan([content], lambda: None).reason


def _zip(content: bytes) -> bytes:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("member", content)
    return packed.getvalue()


def _nested_zip() -> bytes:
    content = b"A harmless text."
    for _ in range(NESTING):
        content = _zip(content)
    return content


def _encrypted_zip() -> bytes:
    """Build a ZIP that is flagged as encrypted. `zipfile` cannot encrypt, but the flag suffices."""
    content = bytearray(_zip(b"A harmless text."))
    content[6] |= 1
    content[content.index(b"PK\x01\x02") + 8] |= 1
    return bytes(content)

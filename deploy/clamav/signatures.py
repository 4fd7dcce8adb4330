"""A minimal ClamAV signature database for tests and hosts that download no signatures."""

import hashlib
import io
import tarfile
import time
from collections.abc import Mapping

TEST_FILE = (
    rb"X5O!P%@AP[4\PZX54(P^)7CC)7}"  # split, so that scanners do not flag this source file
    rb"$EICAR-STANDARD-ANTIVIRUS-TEST-FILE!$H+H*"
)
"""The EICAR test file: harmless, and detected by every virus scanner."""
KNOWN = {"Eicar-Test-Signature": TEST_FILE}


def signature_base(known: Mapping[str, bytes] = KNOWN, version: int = 1) -> bytes:
    """Build a `daily.cud` database that detects each `known` byte string under its name.

    ClamAV reports its version as it does for the official database.
    """
    signatures = "".join(f"{name}:0:*:{content.hex()}\n" for name, content in known.items())
    head = f"ClamAV-VDB:-:{version}:{len(known)}:90:X:X:portal:{time.time():.0f}"
    digest = hashlib.sha256(signatures.encode()).hexdigest()
    contents = f"{head}\ndaily.ndb:{len(signatures)}:{digest}\n"
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz", format=tarfile.USTAR_FORMAT) as archive:
        for name, text in (("daily.info", contents), ("daily.ndb", signatures)):
            member = tarfile.TarInfo(name)
            member.size = len(text)
            archive.addfile(member, io.BytesIO(text.encode()))
    return head.ljust(512).encode() + packed.getvalue()

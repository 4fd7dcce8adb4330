"""Keys of objects: plain segments, no dots, so that no key can leave its folder."""

from __future__ import annotations

import re

LONGEST = 200
CONTENTS = "sha256"
"""Below it lies what has its hash as its name."""
LAST_BACKUP = "backups/last"
"""Under it stands when everything was last saved: `{"at": "<RFC 3339>"}`."""
LAST_DIAGNOSIS = "doctor/last"
"""The last report of `entreprenorportalen doctor`, as JSON."""
_KEY = re.compile(r"[a-z0-9_-]+(?:/[a-z0-9_-]+)*")
_SHA256 = re.compile(r"[0-9a-f]{64}")


class UnsafeKey(ValueError):
    """A key has a segment that is not of `a-z`, `0-9`, `_` and `-`, or is too long."""


def safe(key: str) -> str:
    """The key itself. Raises UnsafeKey, which never repeats it."""
    if len(key) > LONGEST or not _KEY.fullmatch(key):
        raise UnsafeKey("not a key of an object")
    return key


def folder(under: str) -> str:
    """How the keys below it begin; all do below an empty one. Raises UnsafeKey."""
    return f"{safe(under)}/" if under else ""


def content_key(sha256: str) -> str:
    """Where the bytes with that SHA-256 (64 hex digits) live: `sha256/ab/ab12...`."""
    if not _SHA256.fullmatch(sha256):
        raise UnsafeKey("not a SHA-256")
    return f"{CONTENTS}/{sha256[:2]}/{sha256}"


def hash_in(key: str) -> str | None:
    """The SHA-256 that the bytes under the key have; None when the key says nothing of them."""
    sha256 = key.rpartition("/")[2]
    return sha256 if _SHA256.fullmatch(sha256) and key == content_key(sha256) else None

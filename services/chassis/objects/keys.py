"""Object keys: path segments without dots, which rules out path traversal."""

from __future__ import annotations

import re

MAX_KEY_LENGTH = 200
CONTENTS = "sha256"
"""Key prefix of content-addressed objects, which are named by their SHA-256."""
LAST_BACKUP = "backups/last"
"""Key of the object that records the time of the last backup: `{"at": "<RFC 3339>"}`."""
LAST_RESTORE = "backups/restored"
"""Key of the note that a restore leaves for the gateways: `{"backup_at": ..., "at": ...}`."""
LAST_DIAGNOSIS = "doctor/last"
"""Key of the last report of `entreprenorportalen doctor`, stored as JSON."""
_KEY = re.compile(r"[a-z0-9_-]+(?:/[a-z0-9_-]+)*")
_SHA256 = re.compile(r"[0-9a-f]{64}")


class UnsafeKey(ValueError):
    """An object key is too long, or a segment has characters outside `a-z0-9_-`."""


def safe(key: str) -> str:
    """Validate and return an object key. Raises UnsafeKey, which never includes the key."""
    if len(key) > MAX_KEY_LENGTH or not _KEY.fullmatch(key):
        raise UnsafeKey("invalid object key")
    return key


def folder(under: str) -> str:
    """Return the key prefix `under/`, or an empty string for the root. Raises UnsafeKey."""
    return f"{safe(under)}/" if under else ""


def content_key(sha256: str) -> str:
    """Return the content-addressed key for a hex SHA-256: `sha256/ab/ab12...`."""
    if not _SHA256.fullmatch(sha256):
        raise UnsafeKey("not a SHA-256")
    return f"{CONTENTS}/{sha256[:2]}/{sha256}"


def hash_in(key: str) -> str | None:
    """Return the SHA-256 in a content-addressed key, or None for any other key."""
    sha256 = key.rpartition("/")[2]
    return sha256 if _SHA256.fullmatch(sha256) and key == content_key(sha256) else None

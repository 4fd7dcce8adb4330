"""Access to the object store, content locks and local temporary files."""

from __future__ import annotations

import hashlib
import json
import tempfile
from datetime import datetime
from functools import lru_cache
from typing import BinaryIO, cast

from sqlalchemy import text
from sqlalchemy.orm import Session

from services.chassis.objects import (
    LAST_BACKUP,
    NoSuchObject,
    ObjectStore,
    content_key,
    store_from,
)
from services.documents.settings import documents_settings

MERGED_PDF_PREFIX = "bound"
"""The key prefix of merged case PDFs, which are stored until they have been served."""
_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended('content:' || :sha256, 0))")


@lru_cache(maxsize=1)
def objects() -> ObjectStore:
    """Return the process's object store client, configured by OBJECT_STORE."""
    return store_from(documents_settings().object_store)


def staging_file() -> BinaryIO:
    """Return an unnamed temporary file, which leaves nothing behind if the process is killed."""
    folder = documents_settings().staging_dir
    folder.mkdir(parents=True, exist_ok=True)
    return cast(BinaryIO, tempfile.TemporaryFile(dir=folder))


def staging_folder() -> tempfile.TemporaryDirectory[str]:
    folder = documents_settings().staging_dir
    folder.mkdir(parents=True, exist_ok=True)
    return tempfile.TemporaryDirectory(dir=folder)


def store_content(content: bytes) -> str:
    """Store content under its SHA-256 and return the hex digest. Idempotent."""
    sha256 = hashlib.sha256(content).hexdigest()
    objects().put(content_key(sha256), [content], len(content))
    return sha256


def last_backup() -> datetime | None:
    """Return the time of the latest backup, which the backup job writes to the object store."""
    try:
        backup = json.loads(b"".join(objects().get(LAST_BACKUP)))
    except NoSuchObject:
        return None
    return datetime.fromisoformat(backup["at"])


def lock_content(session: Session, sha256: str) -> None:
    """Lock a content hash against concurrent use or deletion until the transaction ends."""
    session.execute(_LOCK, {"sha256": sha256})


def ensure_stored(session: Session, sha256: str) -> None:
    """Lock a content hash until the transaction ends and check that its object exists.

    Raises NoSuchObject if the object was deleted as unused after being stored.
    """
    lock_content(session, sha256)
    if objects().head(content_key(sha256)) is None:
        raise NoSuchObject

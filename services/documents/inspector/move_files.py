"""Migration of files from the old object store to the new one, while OBJECT_STORE names both."""

from __future__ import annotations

from collections.abc import Iterator

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.ids import new_id
from services.chassis.logging import logger
from services.chassis.objects import (
    Listed,
    MovingStore,
    NoSuchObject,
    ObjectStore,
    hash_in,
    measure,
)
from services.documents.files.store import stored_files
from services.documents.inspector.metrics import FILES_TO_MOVE
from services.documents.inspector.quarantine import inspector

log = logger(__name__)
PROGRESS_SECONDS = 1.0
"""The interval between progress updates."""
PARTS = "uploads/"
"""The key prefix of the parts of multipart uploads.

Parts are not migrated: they expire within a day and can be resent.
"""


class SameStore(ValueError):
    """The old and new object stores are the same, so migrating would delete every file."""


class Mover:
    """Migrates files one at a time. After a crash it resumes from what is left in the old store.

    A file is verified in the new store before it is deleted from the old one. An intact copy in the
    new store is never overwritten.
    """

    def __init__(self, store: MovingStore) -> None:
        self._store = store
        self._waiting: Iterator[Listed] | None = None
        self._files = self._bytes = 0
        self._reported_at = 0.0

    def move_next(self) -> int:
        """Migrate one file, or return 0 at the end of a pass. The next pass finds later arrivals.

        Raises SameStore.
        """
        if self._waiting is None:
            self._ensure_distinct_stores()
            sizes = [listed.size for listed in _movable(self._store.former)]
            self._files, self._bytes = len(sizes), sum(sizes)
            self._waiting = _movable(self._store.former)
        listed = next(self._waiting, None)
        if listed is None:
            self._waiting = None
            self._report_progress()
            return 0
        if move(self._store, listed.key):
            self._files, self._bytes = self._files - 1, self._bytes - listed.size
        if clock.monotonic() >= self._reported_at + PROGRESS_SECONDS:
            self._report_progress()
        return 1

    def _ensure_distinct_stores(self) -> None:
        """Raise SameStore if a probe object written to the new store appears in the old one."""
        probe = f"moving/{new_id()}"
        self._store.present.put(probe, [])
        found = self._store.former.head(probe)
        self._store.present.delete(probe)
        if found is not None:
            raise SameStore

    def _report_progress(self) -> None:
        self._reported_at = clock.monotonic()
        FILES_TO_MOVE.set(self._files)
        with begin(inspector()) as work:
            stored_files.set_to_move(work.session, work.now, self._files, self._bytes)


def move(store: MovingStore, key: str) -> bool:
    """Move one object. Return False if the source is damaged and must be restored from a backup."""
    try:
        source = measure(store.former.get(key))
        wanted = hash_in(key) or source.sha256
        if _hash(store.present, key) != wanted:
            if source.sha256 != wanted:
                log.error("file_not_moved", key=key)
                return False
            store.present.put(key, store.former.get(key), source.size)
    except NoSuchObject:  # deleted meanwhile, or moved by another inspector
        return True
    if _hash(store.present, key) != wanted:
        store.present.delete(key)
        raise OSError("the copy's checksum differs from the source's")
    store.former.delete(key)
    return True


def _hash(store: ObjectStore, key: str) -> str | None:
    try:
        return measure(store.get(key)).sha256
    except NoSuchObject:
        return None


def _movable(former: ObjectStore) -> Iterator[Listed]:
    return (listed for listed in former.walk() if not listed.key.startswith(PARTS))

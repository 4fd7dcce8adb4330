"""An object store in a local folder: the default, also used in tests.

A key's last segment becomes the file `<segment>.object`. Keys contain no dots, so file names never
clash with folder names or with `.incoming`.
"""

from __future__ import annotations

import errno
import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from services.chassis import clock
from services.chassis.ids import new_id
from services.chassis.objects import keys
from services.chassis.objects.failures import Reason, StoreFailed, report
from services.chassis.objects.keys import safe
from services.chassis.objects.port import CHUNK, DAYS_TO_FINISH, Listed, NoSuchObject, Stored
from services.chassis.objects.stream import MeasuredChunks

PRIVATE_FOLDER = 0o700
SUFFIX = ".object"
INCOMING = ".incoming"
RENAME_ATTEMPTS = 20
"""Attempts to move a file into place while concurrent deletes remove its empty folder."""
_REASONS: dict[int | None, Reason] = {
    errno.ENOSPC: "full",
    errno.EDQUOT: "full",
    errno.EACCES: "denied",
    errno.EROFS: "denied",
}


class FolderStore:
    """An object store on one file system; writes are made atomic by rename and durable by fsync."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._incoming = root / INCOMING
        self._incoming.mkdir(parents=True, exist_ok=True, mode=PRIVATE_FOLDER)
        self._drop_unfinished()

    def put(self, key: str, chunks: Iterable[bytes], size: int | None = None) -> Stored:
        """Write an object to a temporary file, sync it and rename it into place."""
        target = self._path(key)
        measured = MeasuredChunks(chunks, size)
        arriving = self._incoming / new_id()
        try:
            with arriving.open("xb") as file:
                for chunk in measured:
                    file.write(chunk)
                file.flush()
                os.fsync(file.fileno())
            self._settle(arriving, target)
        except OSError as error:
            if error.errno not in _REASONS:
                raise
            raise report(StoreFailed(_REASONS[error.errno], error.strerror or "")) from None
        finally:
            arriving.unlink(missing_ok=True)
        return measured.stored

    def get(self, key: str, start: int = 0, length: int | None = None) -> Iterator[bytes]:
        """Stream an object's bytes from its file. Raises NoSuchObject."""
        reading = _reading(self._path(key), start, length)
        next(reading)  # opens the file, so that a missing object raises here
        return reading

    def head(self, key: str) -> Stored | None:
        """Return an object's size, or None if it does not exist."""
        try:
            return Stored(self._path(key).stat().st_size)
        except FileNotFoundError:
            return None

    def delete(self, key: str) -> None:
        """Delete an object, and any folders that this leaves empty."""
        path = self._path(key)
        path.unlink(missing_ok=True)
        with suppress(OSError):  # not empty, or removed concurrently
            for folder in path.parents:
                if folder == self._root:
                    break
                folder.rmdir()

    def walk(self, under: str = "", after: str = "") -> Iterator[Listed]:
        """Yield the objects below `under/` in key order, starting after the key `after`."""
        beginning = keys.folder(under)
        return _walking(self._root / beginning, beginning, after)

    def ensure_reachable(self) -> None:
        """Raise OSError unless the folder exists and is writable."""
        probe = self._incoming / new_id()
        probe.touch()
        probe.unlink()

    def _drop_unfinished(self) -> None:
        given_up = (clock.now() - timedelta(days=DAYS_TO_FINISH)).timestamp()
        for path in self._incoming.iterdir():
            with suppress(FileNotFoundError):  # the upload finished after the folder was listed
                if path.stat().st_mtime < given_up:
                    path.unlink()

    def _path(self, key: str) -> Path:
        return self._root / f"{safe(key)}{SUFFIX}"

    def _settle(self, arriving: Path, target: Path) -> None:
        for tries_left in reversed(range(RENAME_ATTEMPTS)):
            try:
                self._make_folder(target.parent)
                arriving.replace(target)
                break
            except FileNotFoundError, FileExistsError:
                # A concurrent delete removed the empty folder during or after its creation.
                if not tries_left:
                    raise
        _fsync_folder(target.parent)

    def _make_folder(self, folder: Path) -> None:
        if folder.is_dir():
            return
        self._make_folder(folder.parent)
        folder.mkdir(exist_ok=True, mode=PRIVATE_FOLDER)
        _fsync_folder(folder.parent)


def _fsync_folder(folder: Path) -> None:
    """Fsync a folder, so that its entries survive a power cut."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _reading(path: Path, start: int, length: int | None) -> Iterator[bytes]:
    try:
        file = path.open("rb")
    except FileNotFoundError:
        raise NoSuchObject from None
    with file:
        yield b""
        file.seek(start)
        left = length
        while left is None or left > 0:
            chunk = file.read(CHUNK if left is None else min(CHUNK, left))
            if not chunk:
                return
            left = None if left is None else left - len(chunk)
            yield chunk


def _walking(folder: Path, prefix: str, after: str) -> Iterator[Listed]:
    """Yield objects in key order, sorting a folder as `name/`: `a-b` comes before `a/b`."""
    try:
        names = [path.name for path in folder.iterdir() if path != folder / INCOMING]
    except FileNotFoundError, NotADirectoryError:
        return
    for name in sorted(_as_in_key(name) for name in names):
        key = prefix + name
        if name.endswith("/"):
            if key >= after[: len(key)]:
                yield from _walking(folder / name, key, after)
        elif key > after:
            with suppress(FileNotFoundError):  # removed since the folder was read
                found = (folder / f"{name}{SUFFIX}").stat()
                yield Listed(key, found.st_size, datetime.fromtimestamp(found.st_mtime, UTC))


def _as_in_key(name: str) -> str:
    return name.removesuffix(SUFFIX) if name.endswith(SUFFIX) else f"{name}/"

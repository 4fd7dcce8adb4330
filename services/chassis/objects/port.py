"""What any object store can do: the portable part of S3, and no more."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

CHUNK = 256 * 1024
"""Bytes moved at a time, the memory a transfer takes."""
DAYS_TO_FINISH = 2
"""After which what a killed process had written of an object is dropped."""


class NoSuchObject(LookupError):
    """Nothing is stored under the key."""


class WrongSize(ValueError):
    """More or fewer bytes came than were announced; nothing was stored."""


@dataclass(frozen=True)
class Stored:
    """What lies under a key: size in bytes, and SHA-256 (hex) where we hashed it ourselves.

    `head` does not read the bytes and says None: a hash told by the store is not ours.
    """

    size: int
    sha256: str | None = None


@dataclass(frozen=True)
class Listed:
    """An object as a listing shows it; `written_at` is when it was last put."""

    key: str
    size: int
    written_at: datetime


class ObjectStore(Protocol):
    """Objects under keys; synchronous, to be called from a thread.

    Every method raises UnsafeKey for an invalid key, and StoreFailed if the store fails.
    """

    def put(self, key: str, chunks: Iterable[bytes], size: int | None = None) -> Stored:
        """Store all of it or nothing; replaces what was there.

        A folder has synced it to disk when this returns. An S3 server has acknowledged it, which
        for SeaweedFS does not mean that it survives a power cut (docs/reliability.md).

        Raises WrongSize when `size` bytes were announced and others came.
        """
        ...

    def get(self, key: str, start: int = 0, length: int | None = None) -> Iterator[bytes]:
        """The bytes from `start`, at most `length`; nothing past the end. Raises NoSuchObject.

        Closing the iterator early lets go of the connection.
        """
        ...

    def head(self, key: str) -> Stored | None:
        """Its size, or None when nothing is there."""
        ...

    def delete(self, key: str) -> None:
        """Remove it; nothing happens when it is not there."""
        ...

    def walk(self, under: str = "", after: str = "") -> Iterator[Listed]:
        """What lies below `under/`, in the order of the keys, from the one that follows `after`.

        Read as it is asked for: what is put or removed meanwhile may be there or not.
        """
        ...

    def ensure_reachable(self) -> None:
        """Raises when the store does not answer; for readiness."""
        ...

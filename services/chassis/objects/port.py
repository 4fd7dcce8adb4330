"""The object store interface, limited to the portable subset of S3."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

CHUNK = 256 * 1024
"""Bytes transferred at a time, which bounds the memory that a transfer uses."""
DAYS_TO_FINISH = 2
"""Days after which the partial upload of a killed process is deleted."""


class NoSuchObject(LookupError):
    """Nothing is stored under the key."""


class WrongSize(ValueError):
    """The number of bytes received differs from the announced size; nothing was stored."""


@dataclass(frozen=True)
class Stored:
    """A stored object's size in bytes and, if computed locally, its hex SHA-256.

    `head` returns None for the hash: it does not read the bytes, and the store's own is not
    trusted.
    """

    size: int
    sha256: str | None = None


@dataclass(frozen=True)
class Listed:
    """An object in a listing; `written_at` is when it was last written."""

    key: str
    size: int
    written_at: datetime


class ObjectStore(Protocol):
    """A key-value store for files. Its methods block, so async code must call them in a thread.

    Every method raises UnsafeKey for an invalid key, and StoreFailed if the store fails.
    """

    def put(self, key: str, chunks: Iterable[bytes], size: int | None = None) -> Stored:
        """Store an object atomically, replacing any existing object with that key.

        On return, a folder store has synced it to disk. An S3 server has acknowledged it, which for
        SeaweedFS does not mean that it survives a power cut (docs/reliability.md).

        Raises WrongSize if `size` is given and differs from the number of bytes received.
        """
        ...

    def get(self, key: str, start: int = 0, length: int | None = None) -> Iterator[bytes]:
        """Stream up to `length` bytes of an object from offset `start`. Raises NoSuchObject.

        A range past the end yields nothing. Closing the iterator early releases the connection.
        """
        ...

    def head(self, key: str) -> Stored | None:
        """Return an object's size, or None if it does not exist."""
        ...

    def delete(self, key: str) -> None:
        """Delete an object; do nothing if it does not exist."""
        ...

    def walk(self, under: str = "", after: str = "") -> Iterator[Listed]:
        """Yield the objects below `under/` in key order, starting after the key `after`.

        The listing is lazy, so concurrent writes and deletes may or may not be reflected.
        """
        ...

    def ensure_reachable(self) -> None:
        """Raise if the store is unreachable; used as a readiness check."""
        ...

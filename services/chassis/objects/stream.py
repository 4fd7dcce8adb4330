"""Streaming helpers that count and hash bytes without holding them all in memory."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator

from services.chassis.objects.port import Stored, WrongSize


class MeasuredChunks:
    """An iterable of chunks that counts and hashes them as they are read.

    If `size` is given, the last chunk is withheld until the count is verified, so a store cannot
    complete an upload of the wrong size.
    """

    def __init__(self, chunks: Iterable[bytes], size: int | None = None) -> None:
        self._chunks = iter(chunks)
        self._announced = size
        self._count = 0
        self._hash = hashlib.sha256()

    def __iter__(self) -> Iterator[bytes]:
        held = b""
        for chunk in self._chunks:
            if not chunk:
                continue
            self._count += len(chunk)
            self._hash.update(chunk)
            if self._announced is not None and self._count > self._announced:
                raise WrongSize("more bytes than announced")
            if held:
                yield held
            held = chunk
        if self._announced is not None and self._count != self._announced:
            raise WrongSize("fewer bytes than announced")
        if held:
            yield held

    @property
    def stored(self) -> Stored:
        """The size and hash of the bytes read so far; final once the iteration has ended."""
        return Stored(self._count, self._hash.hexdigest())


def measure(chunks: Iterable[bytes]) -> Stored:
    """Consume the chunks and return their total size and SHA-256."""
    measured = MeasuredChunks(chunks)
    for _ in measured:
        pass
    return measured.stored


class Readable:
    """A file-like `read(n)` adapter over an iterable of chunks."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = iter(chunks)
        self._left = bytearray()

    def read(self, size: int = -1) -> bytes:
        """Return `size` bytes, or fewer at the end; all remaining bytes if `size` is negative."""
        while size < 0 or len(self._left) < size:
            chunk = next(self._chunks, None)
            if chunk is None:
                size = len(self._left)
                break
            self._left += chunk
        with memoryview(self._left) as left, left[:size] as wanted:
            taken = bytes(wanted)
        del self._left[:size]
        return taken

"""A combined view of two object stores during a migration from one to the other."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from heapq import merge

from services.chassis.objects.port import Listed, NoSuchObject, ObjectStore, Stored


class MovingStore:
    """An object store that writes to `present` and falls back to `former` for reads.

    The migration must write an object completely to `present` before deleting it from `former`.
    """

    def __init__(self, present: ObjectStore, former: ObjectStore) -> None:
        self.present = present
        self.former = former

    def put(self, key: str, chunks: Iterable[bytes], size: int | None = None) -> Stored:
        """Store an object in the new store."""
        return self.present.put(key, chunks, size)

    def get(self, key: str, start: int = 0, length: int | None = None) -> Iterator[bytes]:
        """Read from the new store, the old, then the new again in case the object just moved."""
        for store in (self.present, self.former):
            with suppress(NoSuchObject):
                return store.get(key, start, length)
        return self.present.get(key, start, length)

    def head(self, key: str) -> Stored | None:
        """Return an object's size or None, checking the stores in the same order as `get`."""
        return self.present.head(key) or self.former.head(key) or self.present.head(key)

    def delete(self, key: str) -> None:
        """Delete an object from both stores."""
        self.former.delete(key)
        self.present.delete(key)

    def walk(self, under: str = "", after: str = "") -> Iterator[Listed]:
        """Yield the objects of both stores in key order, without duplicates."""
        last = ""
        both = self.present.walk(under, after), self.former.walk(under, after)
        for listed in merge(*both, key=lambda each: each.key):
            if listed.key != last:
                yield listed
            last = listed.key

    def ensure_reachable(self) -> None:
        """Raise unless both stores are reachable."""
        self.present.ensure_reachable()
        self.former.ensure_reachable()

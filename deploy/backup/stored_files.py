"""Backup of the object store. Each file is copied once and shared by all backups."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress

from services.chassis.objects import (
    LAST_DIAGNOSIS,
    LAST_RESTORE,
    NoSuchObject,
    ObjectStore,
    hash_in,
)

Sizes = dict[str, int]
"""Object key -> size in bytes."""


class Damaged(Exception):
    """An object's contents do not match its expected size or the hash in its key."""


def copy_new(source: ObjectStore, target: ObjectStore) -> Sizes:
    """Copy the objects that the target lacks, and return the sizes of all source objects.

    Damaged objects are omitted, as are objects deleted during the copy, which are unreferenced.
    """
    found = {}
    for listed in source.walk():
        if listed.key in (LAST_DIAGNOSIS, LAST_RESTORE):  # mutable, but backups share each key
            continue
        with suppress(NoSuchObject, Damaged):
            found[listed.key] = _copy(source, target, listed.key, listed.size)
    return found


def with_hashes(kept: ObjectStore, hashes: Collection[str]) -> Sizes:
    """Return the objects that are stored under these SHA-256 hashes."""
    return {x.key: x.size for x in kept.walk() if hash_in(x.key) in hashes} if hashes else {}


def restore(source: ObjectStore, target: ObjectStore, sizes: Mapping[str, int]) -> list[str]:
    """Restore the listed objects that the target lacks or has damaged. Return the lost keys."""
    lost = []
    for key, size in sizes.items():
        if target.head(key) and not _is_intact(target, key, size):
            lost += repair(source, target, {key: size})
            continue
        try:
            _copy(source, target, key, size)
        except NoSuchObject, Damaged:
            lost.append(key)
    return lost


def damaged(kept: ObjectStore, sizes: Mapping[str, int]) -> Sizes:
    """Read the listed objects, and return those that are missing or have another size or hash."""
    return {key: size for key, size in sizes.items() if not _is_intact(kept, key, size)}


def repair(source: ObjectStore, kept: ObjectStore, sizes: Mapping[str, int]) -> list[str]:
    """Replace the listed objects by those of the source. Return the keys that it cannot replace."""
    lost = damaged(source, sizes)
    for key in sizes.keys() - lost.keys():
        kept.put(key, source.get(key))
    return list(lost)


def _is_intact(store: ObjectStore, key: str, size: int) -> bool:
    found, digest = store.head(key), hashlib.sha256()
    if found is None or hash_in(key) is None:  # without a hash, a later backup may have replaced it
        return found is not None
    for chunk in store.get(key):
        digest.update(chunk)
    return (found.size, digest.hexdigest()) == (size, hash_in(key))


def _copy(source: ObjectStore, target: ObjectStore, key: str, size: int) -> int:
    """Copy one object and return its size.

    Raises NoSuchObject, or Damaged if the source is. An intact copy is never replaced.
    """
    known = target.head(key)
    if known is not None and known.size == size:
        return size
    if known is not None and hash_in(key) and _is_intact(target, key, known.size):
        raise Damaged(key)
    stored = target.put(key, source.get(key))
    if stored.size != size or hash_in(key) not in (None, stored.sha256):
        target.delete(key)
        raise Damaged(key)
    return size


def delete_unreferenced(kept: ObjectStore, wanted: Iterable[Mapping[str, int]]) -> int:
    """Delete the objects that no backup references, and return how many were deleted."""
    still = {key for sizes in wanted for key in sizes}
    gone = [listed.key for listed in kept.walk() if listed.key not in still]
    for key in gone:
        kept.delete(key)
    return len(gone)

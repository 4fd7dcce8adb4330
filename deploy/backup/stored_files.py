"""The object store's files: each is copied once, for all backups that have it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress

from services.chassis.objects import LAST_DIAGNOSIS, NoSuchObject, ObjectStore, hash_in

Sizes = dict[str, int]
"""Key -> bytes."""


class Damaged(Exception):
    """What lies under a key does not have the hash that is its name."""


def copy_new(source: ObjectStore, target: ObjectStore) -> Sizes:
    """Copy what the target lacks; gives all that the source has, less what is damaged there.

    What is removed meanwhile is left out: nothing names it any more.
    """
    found = {}
    for listed in source.walk():
        if listed.key == LAST_DIAGNOSIS:  # it changes, and all backups share one copy of each key
            continue
        with suppress(NoSuchObject, Damaged):
            found[listed.key] = _copied(source, target, listed.key, listed.size)
    return found


def bring_back(source: ObjectStore, target: ObjectStore, sizes: Mapping[str, int]) -> list[str]:
    """Copy what the target lacks of these; gives the keys that could not be had whole."""
    lost = []
    for key, size in sizes.items():
        try:
            _copied(source, target, key, size)
        except (NoSuchObject, Damaged):
            lost.append(key)
    return lost


def _copied(source: ObjectStore, target: ObjectStore, key: str, size: int) -> int:
    """Its size. Raises NoSuchObject and Damaged, and then the target has nothing there."""
    known = target.head(key)
    if known is not None and known.size == size:
        return size
    stored = target.put(key, source.get(key))
    if stored.size != size or hash_in(key) not in (None, stored.sha256):
        target.delete(key)
        raise Damaged(key)
    return size


def forget_all_but(kept: ObjectStore, wanted: Iterable[Mapping[str, int]]) -> int:
    """Remove what no backup has any more; how many went."""
    still = {key for sizes in wanted for key in sizes}
    gone = [listed.key for listed in kept.walk() if listed.key not in still]
    for key in gone:
        kept.delete(key)
    return len(gone)

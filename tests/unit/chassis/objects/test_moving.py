"""`MovingStore`, which combines two stores. test_conformance.py covers the common behaviour."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from services.chassis.objects import MovingStore, NoSuchObject, store_from


@pytest.fixture
def store(tmp_path: Path) -> MovingStore:
    """Provide a `MovingStore` over two folders."""
    opened = store_from(f"folder:{tmp_path / 'present'} then folder:{tmp_path / 'former'}")
    assert isinstance(opened, MovingStore)
    return opened


def test_object_moved_between_two_lookups_is_found(
    store: MovingStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def just_moved(key: str, *_: object) -> Iterator[bytes]:
        store.present.put(key, [b"plan"])
        raise NoSuchObject

    monkeypatch.setattr(store.former, "get", just_moved)
    assert b"".join(store.get("a")) == b"plan"


def test_former_store_gets_reads_and_deletes_but_no_writes(store: MovingStore) -> None:
    store.former.put("old", [b"old"])
    store.put("new", [b"new"])

    assert (b"".join(store.get("old")), store.former.head("new")) == (b"old", None)
    assert [each.key for each in store.walk()] == ["new", "old"]
    store.delete("old")
    assert store.former.head("old") is None


@pytest.mark.parametrize("away", ["present", "former"])
def test_reachable_only_while_both_stores_are(
    store: MovingStore, tmp_path: Path, away: str
) -> None:
    shutil.rmtree(tmp_path / away)

    with pytest.raises(FileNotFoundError):
        store.ensure_reachable()

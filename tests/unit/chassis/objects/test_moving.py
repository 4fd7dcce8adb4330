"""Two stores as one: what every store promises is asked in test_conformance.py."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from services.chassis.objects import MovingStore, NoSuchObject, store_from


@pytest.fixture
def store(tmp_path: Path) -> MovingStore:
    """Both are folders."""
    opened = store_from(f"folder:{tmp_path / 'present'} then folder:{tmp_path / 'former'}")
    assert isinstance(opened, MovingStore)
    return opened


def test_what_is_moved_between_two_looks_is_found(
    store: MovingStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def just_moved(key: str, *_: object) -> Iterator[bytes]:
        store.present.put(key, [b"plan"])
        raise NoSuchObject

    monkeypatch.setattr(store.former, "get", just_moved)
    assert b"".join(store.get("a")) == b"plan"


def test_the_former_store_is_read_and_erased_from_and_never_written_to(store: MovingStore) -> None:
    store.former.put("old", [b"old"])
    store.put("new", [b"new"])

    assert (b"".join(store.get("old")), store.former.head("new")) == (b"old", None)
    assert [each.key for each in store.walk()] == ["new", "old"]
    store.delete("old")
    assert store.former.head("old") is None


@pytest.mark.parametrize("away", ["present", "former"])
def test_it_is_reachable_only_while_both_are(store: MovingStore, tmp_path: Path, away: str) -> None:
    shutil.rmtree(tmp_path / away)

    with pytest.raises(FileNotFoundError):
        store.ensure_reachable()

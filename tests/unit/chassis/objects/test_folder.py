"""Creation and removal of directories in the folder store."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from services.chassis.objects.folder import FolderStore


def test_put_survives_concurrent_directory_removal(tmp_path: Path) -> None:
    store = FolderStore(tmp_path / "objects")

    def come_and_go(person: int) -> None:
        for number in range(60):
            key = f"uploads/{person}/{number}/part"
            store.put(key, [b"x"])
            assert store.head(key)
            store.delete(key)

    with ThreadPoolExecutor(8) as people:
        list(people.map(come_and_go, range(8)))


def test_put_raises_when_the_directory_cannot_be_created(tmp_path: Path) -> None:
    store = FolderStore(tmp_path)
    (tmp_path / "uploads").write_text("no folder")

    with pytest.raises(FileExistsError):
        store.put("uploads/part", [b"x"])

"""What only the store in a folder has to do: folders come and go with the files in them."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from services.chassis.objects.folder import FolderStore


def test_a_folder_that_others_empty_and_remove_takes_every_file(tmp_path: Path) -> None:
    store = FolderStore(tmp_path / "objects")

    def come_and_go(person: int) -> None:
        for number in range(60):
            key = f"uploads/{person}/{number}/part"
            store.put(key, [b"x"])
            assert store.head(key)
            store.delete(key)

    with ThreadPoolExecutor(8) as people:
        list(people.map(come_and_go, range(8)))


def test_a_file_that_finds_no_place_is_not_said_to_be_stored(tmp_path: Path) -> None:
    store = FolderStore(tmp_path)
    (tmp_path / "uploads").write_text("no folder")

    with pytest.raises(FileExistsError):
        store.put("uploads/part", [b"x"])

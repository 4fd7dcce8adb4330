"""A file that the portal's store has lost stays in the backups, and is reported."""

import hashlib

import pytest

from deploy.backup import stored_files
from services.chassis.objects.folder import FolderStore

HASH = hashlib.sha256(b"letter").hexdigest()
KEY = f"sha256/{HASH[:2]}/{HASH}"


@pytest.mark.parametrize("damage", [lambda x: x.put(KEY, [b"let"]), lambda x: x.delete(KEY)])
def test_the_good_copy_of_a_lost_file_is_retained(tmp_path, damage):
    live, kept = FolderStore(tmp_path / "live"), FolderStore(tmp_path / "kept")
    live.put(KEY, [b"letter"])
    stored_files.copy_new(live, kept)
    damage(live)

    assert stored_files.copy_new(live, kept) == {}
    assert b"".join(kept.get(KEY)) == b"letter"
    assert stored_files.with_hashes(kept, {HASH, "0" * 64}) == {KEY: 6}


@pytest.mark.parametrize(
    ("in_store", "in_backup", "restored", "lost"),
    [
        (b"latter", b"letter", b"letter", []),
        (b"letter", b"litter", b"letter", []),
        (b"latter", b"litter", b"latter", [KEY]),
    ],
)
def test_a_restore_replaces_a_damaged_file_of_the_right_size(
    tmp_path, in_store, in_backup, restored, lost
):
    live, kept = FolderStore(tmp_path / "live"), FolderStore(tmp_path / "kept")
    live.put(KEY, [in_store])
    kept.put(KEY, [in_backup])

    assert stored_files.restore(kept, live, {KEY: 6}) == lost
    assert b"".join(live.get(KEY)) == restored

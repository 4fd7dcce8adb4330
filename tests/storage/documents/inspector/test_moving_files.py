"""Moving files between a folder and a real S3 server while they are in use."""

from __future__ import annotations

import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random

import pytest

from services.chassis.objects import MovingStore, ObjectStore, content_key, measure, store_from
from services.documents.contract.operations import GetStoredFiles
from services.documents.inspector import move_files
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.move_files import Mover, SameStore
from services.documents.settings import documents_settings
from services.documents.store.files import objects, store_content
from tests.storage.documents.kept_files import keep, path_of
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    announce,
    complete,
    consume,
    created,
    journal,
    run_operation,
    send,
)
from tests.support import seeded
from tests.support.inputs import oversized
from tests.support.s3_server import S3Server

Use = Callable[[str], ObjectStore]
PART = 8 * 1024 * 1024
MOVING = """
from services.documents.inspector.move_files import Mover
from services.documents.store.files import objects
mover = Mover(objects())
while mover.move_next():
    print(flush=True)
"""


@pytest.fixture
def use(store: ObjectStore, monkeypatch: pytest.MonkeyPatch) -> Use:
    """Return a function that sets OBJECT_STORE for this process and its children."""
    del store

    def change(address: str) -> ObjectStore:
        monkeypatch.setenv("OBJECT_STORE", address)
        documents_settings.cache_clear()
        objects.cache_clear()
        return objects()

    return change


@pytest.fixture
def addresses(store: ObjectStore, tmp_path: Path, s3_server: S3Server) -> tuple[str, str]:
    """The addresses of the source folder and of an empty bucket."""
    del store
    return f"folder:{tmp_path / 'objects'}", s3_server.bucket(f"moved-{seeded.word(12)}".lower())


def kill_after(files: int, seconds: float, moving: subprocess.Popen[bytes]) -> None:
    """Kill the process while it moves the file that follows the first `files`."""
    with moving:
        assert moving.stdout is not None
        for _ in range(files):
            assert moving.stdout.readline()
        threading.Event().wait(seconds)
        moving.kill()


def move_all(store: ObjectStore) -> None:
    assert isinstance(store, MovingStore)
    mover = Mover(store)
    while mover.move_next():
        pass


@contextmanager
def traffic(hashes: list[str]) -> Iterator[list[str]]:
    """Read and upload files continuously, and yield a list of the mismatches found."""
    wrong: list[str] = []
    is_over = threading.Event()

    def open_files(chance: Random) -> None:
        while not is_over.wait(0.03):
            sha256 = chance.choice(hashes)
            try:
                if measure(objects().get(content_key(sha256))).sha256 != sha256:
                    wrong.append(f"{sha256}: other bytes")
            except Exception as problem:
                wrong.append(f"{sha256}: {problem!r}")

    def send_files(chance: Random) -> None:
        for _ in range(10):
            is_over.wait(0.1)
            hashes.append(store_content(chance.randbytes(1000)))

    users = [
        threading.Thread(target=does, args=(Random(n),))
        for n, does in enumerate((open_files, open_files, send_files))
    ]
    for user in users:
        user.start()
    try:
        yield wrong
    finally:
        is_over.set()
        for user in users:
            user.join()


def test_moving_both_ways_loses_nothing_under_traffic_and_crashes(
    store: ObjectStore, addresses: tuple[str, str], use: Use
) -> None:
    chance = Random(7)
    hashes = keep(store, chance.randbytes(PART + 1), *(chance.randbytes(9000) for _ in range(24)))
    folder, bucket = addresses
    for former, present in ((folder, bucket), (bucket, folder)):
        moving = use(f"{present} then {former}")
        process = subprocess.Popen([sys.executable, "-c", MOVING], stdout=subprocess.PIPE)
        with traffic(hashes) as wrong:
            kill_after(chance.randint(1, 15), chance.random() / 50, process)
            move_all(moving)
        assert wrong == []
        assert list(store_from(former).walk()) == []
        alone = use(present)
        assert [sha for sha in hashes if measure(alone.get(content_key(sha))).sha256 != sha] == []


def test_upload_started_before_the_move_can_be_completed_after_it(
    store: ObjectStore, addresses: tuple[str, str], use: Use
) -> None:
    folder, bucket = addresses
    content = oversized(PART + 5000)
    consume(created())
    upload = announce(content)
    send(store, upload, content, 1)

    moving = use(f"{bucket} then {folder}")
    move_all(moving)
    send(moving, upload, content, 2)
    complete(upload)
    inspect_next_file()

    assert [document.state for document in journal()] == ["accepted"]


def test_staff_see_the_progress_and_a_damaged_file_is_not_moved(
    store: ObjectStore,
    addresses: tuple[str, str],
    use: Use,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(move_files, "PROGRESS_SECONDS", 0)
    folder, bucket = addresses
    damaged, *others = keep(store, b"plan", b"snitt", b"notat")
    path_of(tmp_path / "objects", damaged).write_bytes(b"plam")
    assert run_operation(GetStoredFiles(), ADMINISTRATOR).to_move is None

    moving = use(f"{bucket} then {folder}")
    assert isinstance(moving, MovingStore)
    mover, left = Mover(moving), []
    while mover.move_next():
        left.append(run_operation(GetStoredFiles(), ADMINISTRATOR).to_move)

    assert left[-1] == 1
    assert sorted(left, reverse=True) == left
    assert [each.key for each in moving.former.walk()] == [content_key(damaged)]
    assert moving.present.head(content_key(damaged)) is None
    assert all(moving.present.head(content_key(sha256)) for sha256 in others)


def test_a_store_that_is_named_twice_is_not_emptied(
    store: ObjectStore, use: Use, tmp_path: Path
) -> None:
    [sha256] = keep(store, b"plan")
    (tmp_path / "same").symlink_to(tmp_path / "objects")
    moving = use(f"folder:{tmp_path / 'same'} then folder:{tmp_path / 'objects'}")

    with pytest.raises(SameStore):
        move_all(moving)
    assert moving.head(content_key(sha256)) is not None

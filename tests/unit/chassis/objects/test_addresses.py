"""Store URLs, content keys, and cleanup in the folder store."""

from __future__ import annotations

import os
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from services.chassis import clock
from services.chassis.objects import StoreFailed, UnsafeKey, content_key, store_from
from services.chassis.objects.keys import hash_in

SECRET = "s3cr3t-of-a-store"


@pytest.mark.parametrize(
    "address",
    [
        "",
        "folder:relative/path",
        "ftp://somewhere/x",
        f"s3://access:{SECRET}@127.0.0.1:9000/",
        f"s3://access:{SECRET}@127.0.0.1:9000/two/buckets",
        f"s3://:{SECRET}@127.0.0.1:9000/bucket",
        "s3://127.0.0.1:9000/bucket",
        "s3://access:@127.0.0.1:9000/bucket",
        f"s3://access:{SECRET}@127.0.0.1:9000/bucket?style=vhost",
        f"folder:/objects then s3://access:{SECRET}@127.0.0.1:9000/",
    ],
)
def test_invalid_store_url_is_refused_without_echoing_it(address: str) -> None:
    with pytest.raises(ValueError, match="object store") as refused:
        store_from(address)

    assert SECRET not in str(refused.value)


def test_unavailable_server_does_not_block_startup() -> None:
    """The gateway must accept emergencies without the object store."""
    store = store_from(f"s3://access:{SECRET}@127.0.0.1:1/bucket?secure=0")

    with pytest.raises(StoreFailed, match="unavailable"):
        store.ensure_reachable()


def test_content_key_is_derived_from_the_hash() -> None:
    assert content_key("ab" * 32) == f"sha256/ab/{'ab' * 32}"


@pytest.mark.parametrize("digest", ["", "AB" * 32, "ab" * 31, "../" * 21 + "x", "ab" * 32 + "\n"])
def test_content_key_requires_a_valid_hash(digest: str) -> None:
    with pytest.raises(UnsafeKey):
        content_key(digest)


def test_failed_write_leaves_no_partial_file(tmp_path: Path) -> None:
    def breaking() -> Iterator[bytes]:
        yield b"half"
        raise ConnectionError

    store = store_from(f"folder:{tmp_path}")
    with pytest.raises(ConnectionError):
        store.put("a/b", breaking())

    assert [path for path in tmp_path.rglob("*") if path.is_file()] == []


def test_abandoned_partial_files_are_deleted_after_two_days(
    tmp_path: Path,
) -> None:
    incoming = tmp_path / ".incoming"
    incoming.mkdir()
    for name, days in (("old", 2.01), ("new", 1.99)):
        (incoming / name).touch()
        then = (clock.now() - timedelta(days=days)).timestamp()
        os.utime(incoming / name, (then, then))

    store_from(f"folder:{tmp_path}")

    assert [path.name for path in incoming.iterdir()] == ["new"]


def test_empty_folders_are_removed_with_their_last_object(tmp_path: Path) -> None:
    store = store_from(f"folder:{tmp_path}")
    store.put("staging/upload/1", [b"x"])
    store.delete("staging/upload/1")

    assert [path.name for path in tmp_path.iterdir()] == [".incoming"]


def test_files_are_for_their_owner_only(tmp_path: Path) -> None:
    store = store_from(f"folder:{tmp_path / 'objects'}")
    store.put("a/b", [b"x"])

    assert (tmp_path / "objects" / "a").stat().st_mode & 0o077 == 0


def test_only_a_content_key_names_a_hash() -> None:
    digest = "ab" * 32
    assert [hash_in(f"{each}/{digest}") for each in ("sha256/ab", "uploads")] == [digest, None]

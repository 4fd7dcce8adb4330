"""Conformance tests that run against every object store backend."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from datetime import timedelta

import pytest

from services.chassis import clock
from services.chassis.objects import NoSuchObject, ObjectStore, UnsafeKey, WrongSize

MEBIBYTE = 1024 * 1024


def read(store: ObjectStore, key: str, start: int = 0, length: int | None = None) -> bytes:
    return b"".join(store.get(key, start, length))


def test_put_then_get_round_trips(store: ObjectStore, prefix: str) -> None:
    stored = store.put(f"{prefix}/one", [b"vann ", b"og ", b"", b"avl\xc3\xb8p"])

    assert read(store, f"{prefix}/one") == "vann og avløp".encode()
    assert stored.size == 14
    assert stored.sha256 == hashlib.sha256("vann og avløp".encode()).hexdigest()


def test_an_empty_object_is_an_object(store: ObjectStore, prefix: str) -> None:
    assert store.put(f"{prefix}/empty", [], 0).size == 0

    assert read(store, f"{prefix}/empty") == b""
    assert store.head(f"{prefix}/empty") is not None


def test_putting_again_replaces(store: ObjectStore, prefix: str) -> None:
    store.put(f"{prefix}/one", [b"before"])
    store.put(f"{prefix}/one", [b"after"], 5)

    assert read(store, f"{prefix}/one") == b"after"


def test_head_returns_the_size_or_none(store: ObjectStore, prefix: str) -> None:
    store.put(f"{prefix}/one", [b"12345"])

    found = store.head(f"{prefix}/one")
    assert found is not None
    assert found.size == 5
    assert store.head(f"{prefix}/other") is None


@pytest.mark.parametrize(
    ("start", "length", "expected"),
    [
        (0, None, b"0123456789"),
        (4, None, b"456789"),
        (4, 3, b"456"),
        (8, 100, b"89"),
        (9, 1, b"9"),
        (10, None, b""),
        (50, 5, b""),
        (3, 0, b""),
    ],
)
def test_a_range_is_cut_at_the_end(
    store: ObjectStore, prefix: str, start: int, length: int | None, expected: bytes
) -> None:
    store.put(f"{prefix}/digits", [b"0123456789"])

    assert read(store, f"{prefix}/digits", start, length) == expected


@pytest.mark.parametrize("length", [None, 0, 5])
def test_get_of_a_missing_object_raises_immediately(
    store: ObjectStore, prefix: str, length: int | None
) -> None:
    with pytest.raises(NoSuchObject):
        store.get(f"{prefix}/missing", 0, length)


def test_delete_is_idempotent(store: ObjectStore, prefix: str) -> None:
    store.put(f"{prefix}/one", [b"x"])
    store.delete(f"{prefix}/one")
    store.delete(f"{prefix}/one")

    assert store.head(f"{prefix}/one") is None


def test_deleting_leaves_the_neighbours(store: ObjectStore, prefix: str) -> None:
    store.put(f"{prefix}/a", [b"x"])
    store.put(f"{prefix}/a/b", [b"y"])
    store.delete(f"{prefix}/a")

    assert read(store, f"{prefix}/a/b") == b"y"


def test_key_may_be_a_prefix_of_another(store: ObjectStore, prefix: str) -> None:
    store.put(f"{prefix}/a/b", [b"long"])
    store.put(f"{prefix}/a", [b"short"])

    assert (read(store, f"{prefix}/a"), read(store, f"{prefix}/a/b")) == (b"short", b"long")


@pytest.mark.parametrize("announced", [3, 7])
def test_size_mismatch_stores_nothing(store: ObjectStore, prefix: str, announced: int) -> None:
    with pytest.raises(WrongSize):
        store.put(f"{prefix}/one", [b"12", b"345"], announced)

    assert store.head(f"{prefix}/one") is None


def test_reading_stops_once_the_announced_size_is_exceeded(store: ObjectStore, prefix: str) -> None:
    chunks = iter([b"12", b"345", b"unread"])
    with pytest.raises(WrongSize):
        store.put(f"{prefix}/one", chunks, 3)

    assert list(chunks) == [b"unread"]


def test_failed_write_preserves_the_previous_object(store: ObjectStore, prefix: str) -> None:
    def breaking() -> Iterator[bytes]:
        yield b"half"
        raise ConnectionError

    store.put(f"{prefix}/one", [b"whole"])
    with pytest.raises(ConnectionError):
        store.put(f"{prefix}/one", breaking())

    assert read(store, f"{prefix}/one") == b"whole"


def test_walk_lists_keys_under_a_prefix_in_order(store: ObjectStore, prefix: str) -> None:
    names = ["a", "a-b", "a/b", "a/b/c", "a/c", "a0", "b/a"]
    for size, name in enumerate(reversed(names)):
        store.put(f"{prefix}/{name}", [b"x" * size], size)
    store.put(f"{prefix}-beside/a", [b"x"])

    def seen(after: str = "") -> list[str]:
        return [each.key.removeprefix(f"{prefix}/") for each in store.walk(prefix, after)]

    assert seen() == sorted(names)
    for name in names:
        assert seen(f"{prefix}/{name}") == [each for each in sorted(names) if each > name]
    first = next(iter(store.walk(prefix)))
    assert first.size == names[::-1].index("a")
    assert abs(first.written_at - clock.now()) < timedelta(minutes=1)


def test_walk_of_an_unknown_prefix_is_empty(store: ObjectStore, prefix: str) -> None:
    assert list(store.walk(f"{prefix}/nothing")) == []


def test_large_object_is_streamed_without_a_size(store: ObjectStore, prefix: str) -> None:
    chunk = bytes(range(256)) * 1024
    stored = store.put(f"{prefix}/much", (chunk for _ in range(80)))

    assert stored.size == 20 * MEBIBYTE
    assert read(store, f"{prefix}/much", 17 * MEBIBYTE + 1, 3) == b"\x01\x02\x03"


@pytest.mark.parametrize(
    "key",
    [
        "",
        "/etc/passwd",
        "../x",
        "a/../b",
        "a//b",
        "a/",
        ".incoming/x",
        "Å",
        "a.b",
        "a" * 201,
        "a\n",
    ],
)
def test_unsafe_keys_are_refused_by_every_method(store: ObjectStore, key: str) -> None:
    for ask in (
        lambda: store.put(key, [b"x"]),
        lambda: store.get(key),
        lambda: store.head(key),
        lambda: store.delete(key),
        lambda: list(store.walk(f"{key}/x")),
    ):
        with pytest.raises(UnsafeKey):
            ask()


def test_reading_may_end_early(store: ObjectStore, prefix: str) -> None:
    store.put(f"{prefix}/much", [b"x" * MEBIBYTE])
    reading = store.get(f"{prefix}/much")

    assert next(reading)
    del reading
    store.delete(f"{prefix}/much")


def test_ensure_reachable_succeeds(store: ObjectStore) -> None:
    store.ensure_reachable()

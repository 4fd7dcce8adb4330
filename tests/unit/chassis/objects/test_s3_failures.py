"""S3 errors are raised, never mistaken for a result."""

from __future__ import annotations

import errno
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from prometheus_client import REGISTRY

from services.chassis.objects import NoSuchObject, ObjectStore, StoreFailed, store_from
from tests.support.s3_answers import DENIED, MISSING, THERE, s3_answering


@contextmanager
def answering(*answers: tuple[int, str]) -> Iterator[ObjectStore]:
    with s3_answering(*answers) as address:
        yield store_from(address)


def test_deleted_bucket_is_not_reachable() -> None:
    with answering(THERE, THERE, MISSING) as store:
        store.ensure_reachable()
        with pytest.raises(StoreFailed, match="no_bucket"):
            store.ensure_reachable()


def test_denied_read_raises_instead_of_returning_nothing() -> None:
    with answering(THERE, DENIED) as store, pytest.raises(StoreFailed, match="AccessDenied"):
        store.get("plan")


def test_denied_bucket_creation_raises() -> None:
    with answering(MISSING, DENIED) as store, pytest.raises(StoreFailed, match="AccessDenied"):
        store.ensure_reachable()


def failures(reason: str) -> float | None:
    return REGISTRY.get_sample_value("object_store_failures_total", {"reason": reason})


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        ((403, "SignatureDoesNotMatch"), "denied"),
        ((403, "QuotaExceeded"), "full"),
        ((507, "XMinioStorageFull"), "full"),
        ((500, "InternalError"), "unavailable"),
    ],
)
def test_a_failed_put_names_the_setting_and_is_counted_for_the_alarm(
    answer: tuple[int, str], reason: str
) -> None:
    before = failures(reason)

    with answering(THERE, answer) as store, pytest.raises(StoreFailed, match="OBJECT_STORE"):
        store.put("plan", [b"x"], 1)

    assert before is not None
    assert failures(reason) == before + 1


def test_a_full_disk_leaves_the_earlier_object_whole(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def full(descriptor: int) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    store = store_from(f"folder:{tmp_path}")
    store.put("plan", [b"old"])
    monkeypatch.setattr(os, "fsync", full)

    with pytest.raises(StoreFailed, match="OBJECT_STORE failed: full"):
        store.put("plan", [b"new"])

    assert b"".join(store.get("plan")) == b"old"


@pytest.mark.parametrize(("length", "answer"), [(None, (404, "NoSuchKey")), (0, MISSING)])
def test_a_missing_object_is_not_a_failure_of_the_store(length, answer):
    with answering(THERE, answer) as store, pytest.raises(NoSuchObject):
        store.get("plan", 0, length)

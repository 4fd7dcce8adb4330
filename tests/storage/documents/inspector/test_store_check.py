"""The nightly integrity check of the object store against the journal, and its report."""

from __future__ import annotations

import os
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random

import pytest
from sqlalchemy import update

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import RoleMissing
from services.chassis.objects import NoSuchObject, ObjectStore, StoreFailed
from services.documents.contract.operations import GetStoredFiles
from services.documents.contract.stored_files import StoredFiles
from services.documents.inspector import check_store
from services.documents.inspector.check_store import check_next_files, next_night
from services.documents.model import Document
from services.documents.settings import documents_settings
from services.documents.store.files import LAST_BACKUP, store_content
from tests.storage.documents.kept_files import keep, path_of
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    OTHER_UTILITY,
    SIRI,
    SYSTEM,
    audit_log,
    run_operation,
)

Night = Callable[[float], StoredFiles]


class Killed(BaseException):
    """Simulates the process being killed."""


@pytest.fixture
def folder(store: ObjectStore, tmp_path: Path) -> Path:
    """The object store's directory."""
    return tmp_path / "objects"


@pytest.fixture
def night(monkeypatch: pytest.MonkeyPatch) -> Night:
    """Return a function that moves the clock by some days and runs the due checks in small
    batches.
    """
    began = clock.now()
    monkeypatch.setattr(check_store, "BATCH_SIZE", 7)

    def advance_days(days: float) -> StoredFiles:
        monkeypatch.setattr("services.chassis.clock.now", lambda: began + timedelta(days=days))
        while check_next_files():
            pass
        return run_operation(GetStoredFiles(), ADMINISTRATOR)

    return advance_days


def grow_old(path: Path) -> None:
    """Set the file's modification time two days back."""
    then = path.stat().st_mtime - timedelta(days=2).total_seconds()
    os.utime(path, (then, then))


def test_every_flipped_bit_is_found_within_one_full_cycle(
    store: ObjectStore, folder: Path, night: Night, monkeypatch: pytest.MonkeyPatch
) -> None:
    chance = Random(14)
    hashes = keep(store, *(chance.randbytes(chance.randint(1, 4000)) for _ in range(60)))
    for sha256 in hashes[:50]:
        path = path_of(folder, sha256)
        content = bytearray(path.read_bytes())
        content[chance.randrange(len(content))] ^= 1 << chance.randrange(8)
        path.write_bytes(content)
    monkeypatch.setenv("NIGHTS_TO_READ_ALL", "3")
    documents_settings.cache_clear()

    found = [{each.document.sha256 for each in night(days).faulty} for days in (0, 1, 2)]

    assert found[0] < found[1] < found[2] == {*hashes[:50]}
    assert len(audit_log("file_damaged")) == 50


def test_missing_file_is_reported_to_its_utility_until_it_is_restored(
    store: ObjectStore, folder: Path, night: Night
) -> None:
    lost, *_ = keep(store, b"plan", b"snitt", b"notat")
    content = path_of(folder, lost).read_bytes()
    path_of(folder, lost).unlink()

    [faulty] = night(0).faulty
    assert (faulty.document.sha256, faulty.fault) == (lost, "missing")
    assert [entry.utility for entry in audit_log("file_missing")] == [ADMINISTRATOR.utility]
    elsewhere = ADMINISTRATOR.model_copy(update={"utility": OTHER_UTILITY.utility})
    assert run_operation(GetStoredFiles(), elsewhere).faulty == []
    with pytest.raises(RoleMissing):
        run_operation(GetStoredFiles(), SIRI)

    store_content(content)
    assert night(1).faulty == []
    assert len(audit_log("file_missing")) == len(audit_log("file_whole_again")) == 1


def test_unsent_files_are_counted_but_not_named(
    store: ObjectStore, folder: Path, night: Night
) -> None:
    [lost] = keep(store, b"kladd")
    path_of(folder, lost).unlink()
    with begin(SYSTEM) as work:
        unsent = update(Document).where(Document.sha256 == lost)
        work.session.execute(unsent.values(sent_at=None))

    found = night(0)
    assert (found.faulty, found.unsent) == ([], 1)
    elsewhere = ADMINISTRATOR.model_copy(update={"utility": OTHER_UTILITY.utility})
    assert run_operation(GetStoredFiles(), elsewhere).unsent == 0
    with begin(SYSTEM) as work:
        work.session.execute(unsent.values(state="rejected"))
    assert run_operation(GetStoredFiles(), ADMINISTRATOR).unsent == 0, (
        "nobody misses a rejected file"
    )


def test_orphaned_files_are_reported_and_erased_after_a_month(
    store: ObjectStore, folder: Path, night: Night
) -> None:
    claimed, rejected = keep(store, b"plan", b"avvist")
    with begin(SYSTEM) as work:
        refused = update(Document).where(Document.sha256 == rejected)
        work.session.execute(refused.values(state="rejected"))
    nobodys, again = store_content(b"ingens"), store_content(b"ingens, men lastet opp igjen")
    for sha256 in (claimed, rejected, nobodys, again):
        grow_old(path_of(folder, sha256))
    store_content(b"kommer akkurat inn")

    assert night(0).unclaimed == 2
    noted = {entry.facts["sha256"]: entry.facts["size"] for entry in audit_log("file_unclaimed")}
    assert noted == {nobodys: 6, again: 28}
    assert night(29).unclaimed == 3
    with begin(SYSTEM) as work:
        taken = update(Document).where(Document.sha256 == rejected)
        work.session.execute(taken.values(state="accepted", sha256=again))
    assert night(31).unclaimed == 2, "the late one, and what the document had before"

    assert not path_of(folder, nobodys).exists()
    assert path_of(folder, again).exists()
    assert path_of(folder, rejected).exists()
    assert [entry.facts["sha256"] for entry in audit_log("file_erased")] == [nobodys]
    assert audit_log("file_whole_again") == [], "what was claimed again was never broken"


def test_check_resumes_after_a_crash(
    store: ObjectStore, folder: Path, night: Night, monkeypatch: pytest.MonkeyPatch
) -> None:
    hashes = sorted(keep(store, *(b"%d" % number for number in range(30))))
    for sha256 in hashes:
        path_of(folder, sha256).unlink()
    looked_at: list[str] = []
    look_at = check_store.verify_file

    def die_at_the_twentieth(sha256: str) -> None:
        looked_at.append(sha256)
        if len(looked_at) == 20:
            raise Killed
        look_at(sha256)

    monkeypatch.setattr(check_store, "verify_file", die_at_the_twentieth)
    with pytest.raises(Killed):
        night(0)
    assert check_next_files() == 0, "the dead one's lease still runs"

    assert {each.document.sha256 for each in night(0.01).faulty} == {*hashes}
    assert len(looked_at) < 30 + check_store.BATCH_SIZE + 1, "it did not begin anew"


def test_a_file_that_the_key_may_not_read_is_not_reported_as_damaged(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def denied(*_: object) -> None:
        raise StoreFailed("denied", "AccessDenied")

    [sha256] = keep(store, b"plan")
    monkeypatch.setattr(type(store), "get", denied)

    with pytest.raises(StoreFailed):
        check_store.verify_file(sha256)

    assert audit_log("file_damaged") == []


def test_store_outage_is_not_reported_as_data_loss(
    store: ObjectStore, night: Night, monkeypatch: pytest.MonkeyPatch
) -> None:
    def away(*_: object) -> None:
        raise ConnectionError

    def away_from_the_first_file(_: ObjectStore, key: str) -> None:
        raise NoSuchObject if key == LAST_BACKUP else ConnectionError

    keep(store, b"plan")
    monkeypatch.setenv("NIGHTS_TO_READ_ALL", "1")
    documents_settings.cache_clear()
    with monkeypatch.context() as patched:
        patched.setattr(type(store), "get", away_from_the_first_file)
        patched.setattr(type(store), "ensure_reachable", away)
        with pytest.raises(ConnectionError):
            night(0)

    assert night(1).faulty == []
    assert audit_log("file_damaged") == []


def test_next_check_starts_at_one_the_following_night() -> None:
    one = datetime(2023, 3, 14, 0, tzinfo=UTC)
    assert next_night(one - timedelta(hours=12)) == next_night(one - timedelta(minutes=1)) == one
    assert next_night(one) == one + timedelta(days=1)

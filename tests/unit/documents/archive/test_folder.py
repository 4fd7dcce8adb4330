"""The folder transport."""

from __future__ import annotations

import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

import pytest

from services.documents.archive.folder import FolderArchive
from services.documents.archive.port import (
    ArchiveRefusedError,
    ArchiveUnavailableError,
    OutgoingMessage,
    Reply,
)

ID = str(uuid.UUID(int=7))


@pytest.fixture
def message(tmp_path: Path) -> OutgoingMessage:
    source = tmp_path / "source"
    source.write_text("content")
    return OutgoingMessage(ID, "vik", "", "opprett", {"arkivmelding.xml": source, "1.pdf": source})


def files(tmp_path: Path) -> list[str]:
    home = tmp_path / "vik"
    return sorted(str(each.relative_to(home)) for each in home.rglob("*") if each.is_file())


def test_concurrent_senders_leave_one_whole_copy(tmp_path: Path, message: OutgoingMessage) -> None:
    def send(_: int) -> None:
        with suppress(ArchiveUnavailableError):
            FolderArchive(tmp_path).send(message)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(send, range(8)))
    assert files(tmp_path) == [f"messages/{ID}/1.pdf", f"messages/{ID}/arkivmelding.xml"]


def test_a_failed_write_publishes_nothing(tmp_path: Path, message: OutgoingMessage) -> None:
    broken = replace(message, files={**message.files, "2.pdf": tmp_path / "missing"})
    with pytest.raises(ArchiveUnavailableError):
        FolderArchive(tmp_path).send(broken)
    assert files(tmp_path) == []


def test_a_missing_root_is_not_created(tmp_path: Path, message: OutgoingMessage) -> None:
    with pytest.raises(ArchiveRefusedError, match="unmounted does not exist"):
        FolderArchive(tmp_path / "unmounted").send(message)


def test_a_reply_is_deleted_only_after_it_is_handled(tmp_path: Path) -> None:
    replies = tmp_path / "vik" / "replies"
    replies.mkdir(parents=True)
    (replies / f"{ID}.kvittering.xml").write_text("<r/>")
    (replies / "notes.xml").write_text("<r/>")
    (replies / f"{ID}.serverfeil.xml").symlink_to(replies / "notes.xml")

    def fail(_: Reply) -> None:
        raise RuntimeError

    with pytest.raises(RuntimeError):
        FolderArchive(tmp_path).receive(fail)
    received: list[Reply] = []
    assert FolderArchive(tmp_path).receive(received.append) == 1
    assert received == [Reply("kvittering", ID, ID, b"<r/>")]
    assert files(tmp_path) == [f"replies/{ID}.serverfeil.xml", "replies/notes.xml"]


def test_a_message_that_cannot_be_moved_into_place_is_not_sent(tmp_path, message, monkeypatch):
    monkeypatch.setattr(Path, "rename", Mock(side_effect=PermissionError))
    with pytest.raises(ArchiveUnavailableError):
        FolderArchive(tmp_path).send(message)


def test_a_failing_reply_is_reported_once_the_others_are_handled(tmp_path):
    replies = tmp_path / "vik" / "replies"
    (replies / f"{ID}.folder.xml").mkdir(parents=True)
    archive, handle = FolderArchive(tmp_path), Mock(side_effect=[OSError, None, OSError])
    assert archive.receive(handle) == 0
    for kind in ("mottatt", "kvittering"):
        (replies / f"{ID}.{kind}.xml").touch()
    assert archive.receive(handle) == 1
    with pytest.raises(ArchiveUnavailableError):
        archive.receive(handle)

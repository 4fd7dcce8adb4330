"""A transport that writes messages to a folder, and reads replies from it.

    UTILITY/messages/ID/arkivmelding.xml   with the document beside it
    UTILITY/replies/ID.TYPE.xml            written by the archive's import

Several processes may share the folder.
"""

from __future__ import annotations

import errno
import os
import re
import shutil
from collections.abc import Callable
from pathlib import Path

from services.chassis.ids import new_id
from services.documents.archive.answers import MAX_BYTES
from services.documents.archive.port import (
    ArchiveRefusedError,
    ArchiveUnavailableError,
    OutgoingMessage,
    Reply,
)

BATCH_SIZE = 100
_REPLY_NAME = re.compile(r"([0-9a-fA-F-]{36})\.([A-Za-z0-9.]+)\.xml")


class FolderArchive:
    """The `Archive` for `ARCHIVE=folder:/path`."""

    def __init__(self, root: Path) -> None:
        self._root = root

    def send(self, message: OutgoingMessage) -> str:
        """Publish the message by an atomic rename, unless it is still in the folder.

        The root is never created: a missing one suggests a volume that is not mounted.
        """
        if not self._root.is_dir():
            raise ArchiveRefusedError("recipient", f"The folder {self._root} does not exist.")
        try:
            self._write(
                message, self._root / "-".join(filter(None, (message.utility, message.kommunenr)))
            )
        except OSError as error:
            raise ArchiveUnavailableError(f"{self._root}: {error.strerror}") from error
        return message.id

    def receive(self, handle: Callable[[Reply], None]) -> int:
        """Handle and delete the files that are named like replies. Other files are left alone."""
        named = ((p, _REPLY_NAME.fullmatch(p.name)) for p in self._root.glob("*/replies/*.xml"))
        replies = ((p, name) for p, name in named if name and p.is_file() and not p.is_symlink())
        handled, failure = 0, None
        for path, name in replies:
            if handled == BATCH_SIZE:
                break
            try:
                with path.open("rb") as file:
                    xml = file.read(MAX_BYTES + 1)
                id = name[1].lower()
                handle(Reply(type=name[2], answers=id, message_id=id, xml=xml or None))
                path.unlink()
                handled += 1
            except FileNotFoundError:  # another process has handled it
                continue
            except OSError as error:  # one unreadable file must not block the others
                failure = error
        if failure and not handled:
            raise ArchiveUnavailableError(f"{failure.filename}: {failure.strerror}")
        return handled

    def close(self) -> None:
        """A folder has no connections."""

    def _write(self, message: OutgoingMessage, home: Path) -> None:
        for name in ("messages", "replies", ".partial"):
            (home / name).mkdir(parents=True, exist_ok=True)
        target = home / "messages" / message.id
        attempts = home / ".partial" / message.id
        try:
            if not target.exists():
                _publish(message, attempts / new_id(), target)
            _sync(target.parent)
        finally:
            shutil.rmtree(attempts, ignore_errors=True)  # also what a killed process left


def _publish(message: OutgoingMessage, partial: Path, target: Path) -> None:
    partial.mkdir(parents=True)
    for name, source in message.files.items():
        shutil.copyfile(source, partial / name)
        _sync(partial / name)
    _sync(partial)
    try:
        partial.rename(target)
    except OSError as error:
        if error.errno not in {errno.ENOTEMPTY, errno.EEXIST}:  # another process was first
            raise


def _sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)

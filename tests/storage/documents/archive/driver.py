"""Drives the hand-over's workers, and plays the archive's import on the folder."""

from __future__ import annotations

import shutil
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import select

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.objects import ObjectStore
from services.documents.archive import receiving, sending
from services.documents.archive.folder import FolderArchive
from services.documents.archive.port import Archive
from services.documents.archive.store import is_confirmed
from services.documents.contract.archive import ArchiveHandover
from services.documents.contract.operations.archive import (
    GetCaseArchive,
    ListHandovers,
    SetArchiveSettings,
)
from services.documents.journal.sweeps import register_entries
from services.documents.model import CaseAccess
from tests.storage.documents.entries import ARCHIVIST, entered
from tests.storage.documents.stories import CASE, SYSTEM, UTILITY, run_operation
from tests.support.arkivmelding import Xml, checked_folder, receipt


class Driver:
    """The portal's workers and the archive's side of the folder, one step at a time."""

    def __init__(self, store: ObjectStore, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.store, self.root = store, root
        self.archive: Archive = FolderArchive(root)
        self._monkeypatch, self._offset = monkeypatch, timedelta()

    def switch_on(self, days_ago: int = 0, **more: Any) -> None:
        since = clock.today() - timedelta(days=days_ago)
        run_operation(SetArchiveSettings(since=since, **more), ARCHIVIST)

    def wait(self, **passed: float) -> None:
        self._offset += timedelta(**passed)
        self._monkeypatch.setenv("CLOCK_OFFSET", str(self._offset.total_seconds()))

    def add(self, title: str = "Brev om kummen", **more: Any) -> str:
        """Add an outgoing entry and return its id."""
        return entered(self.store, title=title, **more).document_id

    def work(self) -> None:
        """Run every worker until it is idle."""
        with begin(SYSTEM) as work:
            register_entries(work)
        while (
            self.archive.receive(receiving.handle_reply)
            or receiving.handle_early_reply()
            or sending.queue_entries()
            or sending.send_next(self.archive)
        ):
            pass

    def take(self) -> dict[str, Xml]:
        """Run the workers, then check and remove the messages; return them by id."""
        self.work()
        found = {each.name: checked_folder(each) for each in self.root.glob("*/messages/*")}
        for id in found:
            shutil.rmtree(self.root / UTILITY / "messages" / id)
        return found

    def take_one(self) -> tuple[str, Xml]:
        [message] = self.take().items()
        return message

    def reply(self, id: str, kind: str = "kvittering", xml: bytes = b"") -> None:
        (self.root / UTILITY / "replies" / f"{id}.{kind}.xml").write_bytes(xml)
        self.archive.receive(receiving.handle_reply)

    def send_new(self, **more: Any) -> tuple[str, str]:
        """Switch on, add and send an entry; return its id and the message's."""
        self.switch_on()
        return self.add(**more), self.take_one()[0]

    def file_new(self, **more: Any) -> str:
        """Add an entry, have the archive confirm it, and return its id."""
        document_id, id = self.send_new(**more)
        self.reply(id, xml=receipt())
        return document_id


def handover() -> ArchiveHandover:
    """Return the case's only hand-over."""
    [found] = run_operation(GetCaseArchive(case_id=CASE), ARCHIVIST).items
    return found


def listed() -> list[tuple[str, str | None]]:
    """Return the state and cause of each entry on the desk."""
    return [(each.state, each.cause) for each in run_operation(ListHandovers(), ARCHIVIST).items]


def case_is_confirmed() -> bool:
    with begin(SYSTEM) as work:
        return CASE in work.session.scalars(select(CaseAccess.case_id).where(is_confirmed())).all()

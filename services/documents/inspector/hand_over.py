"""The inspector's workers that hand journal entries over to the archive."""

from __future__ import annotations

from pathlib import Path

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.logging import logger
from services.documents.archive import fiks_io, receiving, sending
from services.documents.archive.folder import FolderArchive
from services.documents.archive.port import Archive, ArchiveRefusedError, ArchiveUnavailableError
from services.documents.archive.store import queue
from services.documents.inspector.loop import Loop
from services.documents.inspector.metrics import HANDOVER_AGE, HANDOVERS
from services.documents.settings import documents_settings

log = logger(__name__)
POLL_SECONDS = 5.0
REPLY_POLL_SECONDS = 1.0
UNAVAILABLE_PAUSE_SECONDS = 5.0
REFUSED_PAUSE_SECONDS = 60.0


def open_archive() -> Archive:
    """Return the transport that ARCHIVE selects."""
    address = documents_settings().archive
    if address == "fiks-io":
        return fiks_io.from_settings()
    return FolderArchive(Path(address.removeprefix("folder:")))


def archive_loops(archive: Archive) -> list[Loop]:
    """Return the workers that fill the queue, send from it and receive the replies."""
    sender = Loop("archive-send", POLL_SECONDS, lambda: sending.send_next(archive))

    def fill() -> int:
        if found := sending.queue_entries() + receiving.handle_early_reply():
            sender.wake_up()
        else:
            measure_backlog()
        return found

    receiver = Loop("archive-receive", REPLY_POLL_SECONDS, Receiver(archive).receive)
    return [Loop("archive-queue", POLL_SECONDS, fill), sender, receiver]


class Receiver:
    """Receives replies, and pauses after a failure so that a rejected login is not repeated."""

    def __init__(self, archive: Archive) -> None:
        self._archive = archive
        self._paused_until = 0.0

    def receive(self) -> int:
        """Handle the waiting replies and return their number."""
        if clock.monotonic() < self._paused_until:
            return 0
        try:
            return self._archive.receive(receiving.handle_reply)
        except (ArchiveRefusedError, ArchiveUnavailableError) as error:
            log.warning("archive_replies_unavailable", problem=str(error))
            is_refused = isinstance(error, ArchiveRefusedError)
            pause = REFUSED_PAUSE_SECONDS if is_refused else UNAVAILABLE_PAUSE_SECONDS
            self._paused_until = clock.monotonic() + pause
            return 0


def measure_backlog() -> None:
    """Update the gauges of unfiled hand-overs."""
    with begin(sending.WORKER) as work:
        backlog = queue.measure_backlog(work.session)
    now = clock.now()
    for state in (*queue.OPEN, "refused"):
        count, oldest = backlog.get(state, (0, now))
        HANDOVERS.labels(state).set(count)
        HANDOVER_AGE.labels(state).set((now - oldest).total_seconds())

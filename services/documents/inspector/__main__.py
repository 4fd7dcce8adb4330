"""Entry point of the inspector process: `python -m services.documents.inspector`."""

from __future__ import annotations

import signal
import threading

from services.chassis import health
from services.chassis.logging import logger, set_up
from services.chassis.objects import MovingStore
from services.chassis.settings import settings
from services.documents.inspection.isolation import protect_process_memory, start_idle_server
from services.documents.inspector.check_store import check_next_files
from services.documents.inspector.draw_pages import draw_pages_when_idle
from services.documents.inspector.hand_over import archive_loops, open_archive
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.loop import Loop, wake_up
from services.documents.inspector.move_files import Mover
from services.documents.inspector.rescan import Rescanner
from services.documents.inspector.waiting import count_waiting, ensure_database
from services.documents.inspector.write_letters import (
    typeset_receipts_when_idle,
    write_next_letter,
)
from services.documents.settings import documents_settings
from services.documents.store.files import objects
from services.documents.store.inspector_calls import listen_for_wakeups

log = logger(__name__)
POLL_SECONDS = 5.0
"""The poll interval.

One thread polls the database, also on notification, and wakes the workers that have jobs or retries
due.
"""
IDLE_SECONDS = 60.0


def main() -> None:
    """Run the workers until SIGTERM or SIGINT.

    Separate threads stop large files delaying letters.
    """
    set_up("documents-inspector")
    files = [
        Loop(f"files-{n}", IDLE_SECONDS, inspect_next_file)
        for n in range(documents_settings().inspectors)
    ]
    letters = Loop("letters", IDLE_SECONDS, write_next_letter)

    def poll() -> int:
        due = count_waiting()
        wake_up(files, due.files)
        wake_up([letters], due.letters)
        return 0

    receipts = Loop("receipts", IDLE_SECONDS, typeset_receipts_when_idle)
    rescans = Loop("rescans", IDLE_SECONDS, Rescanner().take_next, low_priority=True)
    pages = Loop("pages", POLL_SECONDS, draw_pages_when_idle, low_priority=True)
    poller = Loop("poll", POLL_SECONDS, poll)
    loops = [*files, letters, receipts, rescans, pages, poller]
    loops.append(Loop("store", IDLE_SECONDS, check_next_files, low_priority=True))
    if isinstance(store := objects(), MovingStore):
        loops.append(Loop("move", IDLE_SECONDS, Mover(store).move_next, low_priority=True))
    archive = open_archive()
    loops += archive_loops(archive)
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    checks = {"database": ensure_database, "objects": objects().ensure_reachable}
    health.serve(settings().metrics_port, {**checks, "letters": letters.ensure_alive})
    protect_process_memory()
    start_idle_server()
    for loop in loops:
        loop.start()
    threading.Thread(target=listen_for_wakeups, args=(poller.wake_up,), daemon=True).start()
    log.info("inspector_ready")
    stopping.wait()
    for loop in loops:
        loop.stop()
    for loop in loops:
        loop.join()
    archive.close()
    log.info("inspector_stopped")


if __name__ == "__main__":
    main()

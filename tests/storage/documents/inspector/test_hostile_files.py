"""One firm's valid files are inspected promptly alongside another firm's malicious files.

`BESIDE` sets the number of malicious files: 100 by default, and 1,000 with decompression bombs in
`make proofs`.
"""

from __future__ import annotations

import os
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from random import Random

import pytest
from sqlalchemy import func, select

from services.cases.contract.events.life import CaseCreated
from services.chassis.db.transaction import begin
from services.chassis.objects import ObjectStore
from services.documents.contract.operations import CompleteUpload, StartUpload
from services.documents.files.operations.uploads import complete_upload, start_upload
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.loop import Loop
from services.documents.model import Document
from services.documents.settings import documents_settings
from tests.storage.documents.stories import (
    CASE,
    KARI,
    STRANGER,
    SYSTEM,
    about,
    consume,
    send,
    uploaded,
)
from tests.support.bombs import jpeg_of_segments
from tests.support.hostile_files import HostileFiles, progressive_jpeg
from tests.support.waiting import until
from tests.unit.documents.samples import GOOD

pytestmark = pytest.mark.slow

FILES = int(os.environ.get("BESIDE", "100"))
SEED = os.environ.get("SEED", "20261124")
AT_ONCE = 20
"""Malicious files per batch. One valid file follows each batch."""
BOMB_EVERY = 200
"""Interval between bombs: photos that occupy an inspector until the timeout."""
LONGEST_WAIT_SECONDS = 5.0


@contextmanager
def inspecting() -> Iterator[None]:
    """Run the configured number of inspector loops."""
    loops = [
        Loop(f"files-{n}", 0.05, inspect_next_file) for n in range(documents_settings().inspectors)
    ]
    for loop in loops:
        loop.start()
    try:
        yield
    finally:
        for loop in loops:
            loop.stop()
        for loop in loops:
            loop.join()


def send_together(store: ObjectStore, files: list[tuple[str, bytes]]) -> None:
    """Upload the files like `uploaded`, but in one transaction."""
    with begin(KARI) as work:
        uploads = [
            start_upload(
                StartUpload(case_id=CASE, filename=name, size=len(content), kind="ANNET"), work
            )
            for name, content in files
        ]
    for upload, (_, content) in zip(uploads, files, strict=True):
        send(store, upload, content)
    with begin(KARI) as work:
        for upload in uploads:
            complete_upload(CompleteUpload(upload_id=upload.upload_id), work)


def in_quarantine() -> int:
    """Count the files without a verdict."""
    waiting = select(func.count()).where(Document.state == "quarantined")
    with begin(SYSTEM) as work:
        return work.session.scalar(waiting) or 0


def documents() -> list[Document]:
    """Return all document rows."""
    with begin(SYSTEM) as work:
        found = list(work.session.scalars(select(Document)))
        work.session.expunge_all()
        return found


@pytest.mark.timeout(120 + FILES)
def test_valid_files_are_not_delayed_by_malicious_ones(
    store: ObjectStore, capsys: pytest.CaptureFixture[str]
) -> None:
    theirs = {"case_id": "case-2", "firm": {"firm_id": "firm-2", "name": "B", "orgnr": "1"}}
    consume(CaseCreated(**about(1, "draft", "firm")))
    consume(CaseCreated(**{**about(1, "draft", "firm"), **theirs}))
    originals = {**GOOD, "progressiv.jpg": progressive_jpeg()}
    hostile, honest = HostileFiles(originals, Random(SEED)), Random(SEED)
    with inspecting():
        for sent in range(0, FILES, AT_ONCE):
            attack = [hostile.next() for _ in range(AT_ONCE)]
            if sent % BOMB_EVERY == BOMB_EVERY - AT_ONCE:
                attack[0] = ("bombe.jpg", jpeg_of_segments())
            send_together(store, attack)
            name = honest.choice(list(GOOD))
            uploaded(store, GOOD[name], name, actor=STRANGER, case_id="case-2")
        until(lambda: not in_quarantine(), within=60 + FILES / 10, what="a verdict for every file")

    attacks = [document for document in documents() if document.firm_id == "firm-1"]
    beside = [document for document in documents() if document.firm_id == "firm-2"]
    waits = sorted(waited(document) for document in beside)
    verdicts = Counter(document.reason or document.state for document in attacks)
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {len(attacks)} hostile files of seed {SEED}, {len(waits)} honest ones "
            f"beside them waited {waits[len(waits) // 2]:.2f} s (median), {waits[-1]:.2f} s "
            f"(longest); verdicts {dict(verdicts.most_common())}\n"
        )
    assert len(attacks) == FILES
    assert {document.attempts for document in attacks} == {1}, "some ended their reader"
    assert {document.state for document in beside} == {"accepted"}
    assert FILES < BOMB_EVERY or waits[-1] <= LONGEST_WAIT_SECONDS


def waited(document: Document) -> float:
    """Seconds from the end of the upload to the verdict."""
    assert document.inspected_at is not None
    return (document.inspected_at - document.created_at).total_seconds()

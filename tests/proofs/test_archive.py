"""Every journal entry is filed once, over Fiks IO, while processes are killed at random.

`ARCHIVED_CASES` sets the number of cases; `make proofs` uses 1,000. The test runs two inspectors of
its own, because the supervisor would restart a killed one without the stand-in's settings.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import threading
import time
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from pathlib import Path
from random import Random
from typing import Any

import pytest
from sqlalchemy import Engine, text

from deploy.local.description import Description
from deploy.local.paths import ROOT
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from tests.journeys.breaking import dying, without
from tests.journeys.conftest import FIRM_ADMIN
from tests.journeys.visitor import Visitor
from tests.proofs.test_submissions import AT_ONCE, SEED, TYPE, send_in
from tests.support.archive import handing_over
from tests.support.arkivmelding import HAS_SCHEMAS, checked
from tests.support.case_forms import complete
from tests.support.fiks import Fiks
from tests.support.ports import free_port
from tests.support.waiting import until

pytestmark = [pytest.mark.proof, pytest.mark.own_portal, pytest.mark.timeout(7200)]
CASES = int(os.environ.get("ARCHIVED_CASES", "2"))
INSPECTOR = "documents-inspector"
PARTS = ("cases-relay", "documents-relay", *(("documents", "postgres") if CASES > 10 else ()))
"""The parts that are killed besides the inspectors. The last two are slow to restart."""
FAULTS = (
    *(("send", mode) for mode in ("answer-lost", "503")),
    *(("archive", mode) for mode in ("reply-lost", "receipt-lost", "duplicate-reply")),
    ("archive", "tidsavbrudd"),
)
ENTRIES = """
SELECT document.id, document.case_id, sha256, archive_entry.state, archive_entry.number,
    archive_case.year || '/' || archive_case.sequence AS case_number, letter
FROM document LEFT JOIN archive_entry ON document_id = document.id
    LEFT JOIN archive_case ON archive_case.case_id = document.case_id
WHERE document.case_id = ANY(:cases) AND journal_number IS NOT NULL
"""
SKIP_WAITS = """
UPDATE archive_entry SET due_at = now(), copies = 0 WHERE state <> 'filed' AND due_at > now()
"""
"""Stands in for the wait before a message is sent again, and for a person after three copies."""


class Inspectors:
    """Two replicas of the inspector that send to the stand-in."""

    def __init__(self, testbed: Description, fiks: Fiks, log: Path) -> None:
        usual = json.loads(Path(testbed.environment_file).read_text())[INSPECTOR]
        self._environment = usual | fiks.environment | {"ARCHIVE": "fiks-io"}
        self._python, self._log = testbed.python, log
        self._running = [self._start(), self._start()]
        self.kills = 0

    def kill(self, index: int) -> None:
        """Kill a replica with SIGKILL and start another."""
        self._running[index].kill()
        self._running[index].wait()
        self._running[index] = self._start()
        self.kills += 1

    def close(self) -> None:
        for process in self._running:
            process.kill()
            process.wait()

    def _start(self) -> subprocess.Popen[bytes]:
        environment = self._environment | {"METRICS_PORT": str(free_port())}
        command = [self._python, "-m", "services.documents.inspector"]
        with self._log.open("ab") as log:
            return subprocess.Popen(command, cwd=ROOT, env=environment, stdout=log, stderr=log)


@contextmanager
def sabotaged(inspectors: Inspectors, fiks: Fiks, chance: Random) -> Iterator[None]:
    """Kill an inspector and script a fault at random moments while messages are arriving."""
    done = threading.Event()

    def sabotage() -> None:
        while True:
            fiks.faults.add(*chance.choice(FAULTS))
            target = len(fiks.received) + chance.randint(1, max(3, CASES // 15))
            while len(fiks.received) < target:
                if done.wait(0.005):
                    return
            inspectors.kill(chance.randrange(2))
            if done.wait(chance.uniform(2, 8)):
                return

    with ThreadPoolExecutor(1) as pool:
        saboteur = pool.submit(sabotage)
        try:
            yield
        finally:
            done.set()
        saboteur.result()


def submit_cases(testbed: Description) -> list[str]:
    values = complete(next(k for k in map(CaseType, read_types()) if k.definition.code == TYPE))
    with Visitor(testbed, compares=False) as admin:
        admin.log_in_anew(*FIRM_ADMIN)

        def some(share: int) -> list[str]:
            with Visitor(testbed, cookies=dict(admin.cookies), compares=False) as firm:
                return [send_in(firm, values)[0] for _ in range(share, CASES, AT_ONCE)]

        with ThreadPoolExecutor(AT_ONCE) as pool:
            return [case_id for ids in pool.map(some, range(AT_ONCE)) for case_id in ids]


def await_filing(engine: Engine, fiks: Fiks, cases: list[str]) -> Sequence[Any]:
    """Return the cases' entries once all are filed. Waits are skipped only when nothing moves."""
    last_count, last_change = -1, time.monotonic()

    def filed() -> Sequence[Any]:
        nonlocal last_count, last_change
        threading.Event().wait(1)  # the query reads every entry
        if len(fiks.received) != last_count:
            last_count, last_change = len(fiks.received), time.monotonic()
        with engine.begin() as connection:
            if time.monotonic() - last_change > 6:
                connection.execute(text(SKIP_WAITS))
                last_change = time.monotonic()
            rows = connection.execute(text(ENTRIES), {"cases": cases}).all()
        assert not [row for row in rows if row.state == "refused"]
        has_receipts = {row.case_id for row in rows if row.letter == "receipt"} == set(cases)
        return rows if has_receipts and all(row.state == "filed" for row in rows) else []

    return until(filed, within=180 + 3 * CASES, what="the archive's receipts")


def assert_each_filed_once(fiks: Fiks, entries: Sequence[Any]) -> None:
    """Compare the archive with the journal, and check every copy of every message."""
    message_ids: defaultdict[str | None, set[str]] = defaultdict(set)
    for message in fiks.received:
        assert not message.problem
        if message.files:  # an expired message is never opened
            key = checked(message.files)["registrering/referanseEksternNoekkel/noekkel"]
            message_ids[key].add(message.metadata["headere"]["klientMeldingId"])
    folders = Counter(each.key and each.key[1] for each in fiks.records.folders)
    copies = Counter(each.key and each.key[1] for each in fiks.records.entries)
    by_key = {each.key[1]: each for each in fiks.records.entries if each.key}
    assert None not in folders.keys() | copies.keys()
    for row in entries:
        assert (copies[row.id], folders[row.case_id], len(message_ids[row.id])) == (1, 1, 1)
        filed = by_key[row.id]
        assert filed.folder.key == ("Entreprenørportalen", row.case_id)
        assert row.case_number == f"{filed.folder.year}/{filed.folder.number}"
        assert row.number == f"{row.case_number}-{filed.number_in_folder}"
        assert filed.xml.findtext(".//{*}sjekksum") == row.sha256


def test_each_entry_is_filed_once_while_processes_are_killed(
    testbed: Description, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert HAS_SCHEMAS or "ARCHIVED_CASES" not in os.environ, "the proof needs OFFICIAL_SCHEMAS"
    started = time.monotonic()
    with (
        Fiks(tmp_path / "fiks", testbed.amqp_admin) as fiks,
        without(testbed, INSPECTOR),
        handing_over(testbed, fiks.recipient) as engine,
        closing(Inspectors(testbed, fiks, tmp_path / "inspectors.log")) as inspectors,
    ):
        with sabotaged(inspectors, fiks, Random(SEED)):
            with dying(testbed, PARTS, Random(SEED)) as deaths:
                cases = submit_cases(testbed)
            entries = await_filing(engine, fiks, cases)
        inspectors.close()
        fiks.settle()
        assert_each_filed_once(fiks, entries)
    assert inspectors.kills
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {len(entries)} entries of {CASES} cases filed once in "
            f"{time.monotonic() - started:.0f} s, from {len(fiks.received)} messages, while "
            f"{inspectors.kills} inspectors and {len(deaths)} other parts died\n"
        )

"""Back up a running instance, destroy it, and restore the backup to a new one."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from psycopg2.errors import LockNotAvailable

from deploy.backup import snapshot
from deploy.backup.folder import Backups
from deploy.local.description import Description
from deploy.local.paths import PYTHON, ROOT, DataFolder
from deploy.local.testbed import Testbed
from deploy.postgres.roles import DATABASES
from deploy.postgres.server import Connection, Server, rows
from services.chassis import clock
from tests.journeys.cases import sent_in
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.test_main_job_api import read, the_letter
from tests.journeys.visitor import Visitor
from tests.proofs.attack.attackers import emergency
from tests.support.waiting import until

pytestmark = [pytest.mark.proof, pytest.mark.timeout(600)]
COMPARE_FILES_NOW = """
INSERT INTO store_check (id, round, position, due_at) VALUES (1, 0, '', now())
ON CONFLICT (id) DO UPDATE SET due_at = excluded.due_at, position = '', ended_at = NULL
"""
COMPARED = "SELECT ended_at FROM store_check WHERE ended_at IS NOT NULL"
FAULTS = "SELECT sha256, fault FROM store_fault"
WAITS = "SELECT id FROM outbox WHERE published_at IS NULL"
PAST_THE_HOLD = "SET lock_timeout = '100ms'; UPDATE outbox SET trace = trace WHERE false"


def test_new_instance_resumes_from_a_backup(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    second = Testbed(seed=False)
    with Testbed() as first:
        with logged_in(first.here) as firm, logged_in(first.here, "caseworker") as caseworker:
            settled, requested = received(firm), received(firm)
            before = all_read(firm, settled)
            way_is_told(first.data, before[0]["number"])
            for part in ("documents", "documents-inspector", "notify"):
                first.here.control.stop(part)
            letter_is_ordered(first.here, caseworker, requested)
            report = firm.post("/emergencies", emergency("Lagerveien"))["reference"]
        database(first.here, "documents", COMPARE_FILES_NOW)
        no_events_during_check(first.here, monkeypatch)
        assert make("backup", first.data, tmp_path).startswith("Saved")
        for kept_elsewhere in ("secrets.json", "keys"):
            copy(first.data.root / kept_elsewhere, second.data.root / kept_elsewhere)
    assert not first.data.root.exists()

    printed = make("restore", second.data, tmp_path)
    assert "0 differences" in printed
    assert "paused until an administrator has reviewed them" in printed
    with second, logged_in(second.here) as firm, logged_in(second.here, "duty") as officer:
        assert all_read(firm, settled) == before
        until(
            lambda: the_letter(firm, requested, "deficiency"), what="the letter that was on its way"
        )
        until(
            lambda: officer.request("GET", f"/operator/incidents/{report}").is_success,
            what="report",
        )
        until(lambda: database(second.here, "documents", COMPARED), what="files compared")
        assert database(second.here, "documents", FAULTS) == []
        assert firm.get(f"/cases/{received(firm)}")["number"] > skipped_from(before[0]["number"])


def skipped_from(number: str) -> str:
    return f"{number[:-6]}{int(number[-6:]) + 1000:06d}"


@pytest.mark.parametrize("flags", [(), ("--ignore-current",)], ids=["compared", "ignored"])
def test_a_restore_on_the_same_host_keeps_a_revoked_key_out(tmp_path: Path, flags) -> None:
    with Testbed() as portal:
        with logged_in(portal.here) as firm:
            key = firm.post("/firm/api-keys", {"name": "Ordre", "scopes": ["cases:read"]})
            make("backup", portal.data, tmp_path)
            lost = firm.get(f"/cases/{received(firm)}")
            firm.request("DELETE", f"/firm/api-keys/{key['key_id']}").raise_for_status()
        portal.stop()

        make("restore", portal.data, tmp_path, *flags)
        portal.start()

        with logged_in(portal.here) as firm, Visitor(portal.here, compares=False) as program:
            headers = {"Authorization": f"Bearer {key['secret']}"}
            status = program.request("GET", "/cases", headers=headers).status_code
            assert status == (503 if flags else 401)
            assert firm.refused("GET", f"/cases/{lost['case_id']}")[:2] == (404, "CaseLost")
            assert firm.get(f"/cases/{received(firm)}")["number"] > lost["number"]
            assert firm.post("/emergencies", emergency("Lagerveien"))["reference"]


@contextmanager
def logged_in(system: Description, task: str = "") -> Iterator[Visitor]:
    """Log in as the staff member with that role, or by default as the firm's administrator."""
    with Visitor(system, "operator" if task else "contractor") as visitor:
        visitor.log_in(*(STAFF[task] if task else FIRM_ADMIN))
        yield visitor


def received(firm: Visitor) -> str:
    """Submit a case with files and download its receipt, which renders on first read."""
    case_id = str(sent_in(firm, "RORM")["case_id"])
    read(firm, until(lambda: the_letter(firm, case_id, "receipt"), what="the receipt"))
    return case_id


def all_read(firm: Visitor, case_id: str) -> list[Any]:
    """Return the firm's view of the case, including the content of its files."""
    documents = settled_documents(firm, case_id)
    seen = [firm.get(f"/cases/{case_id}"), firm.get(f"/cases/{case_id}/timeline"), documents]
    return [*seen, *(read(firm, document) for document in documents)]


def settled_documents(firm: Visitor, case_id: str) -> list[Any]:
    """List the case's documents once each has its running number and its PDF."""

    def listed() -> list[Any]:
        return list(firm.get(f"/cases/{case_id}/documents")["items"])

    until(lambda: all(each["journal_sequence"] for each in listed()), what="running numbers")
    for document in listed():
        read(firm, document)
    return listed()


def way_is_told(data: DataFolder, number: str) -> None:
    """Assert that `make follow` traces the submission to its email across three services."""
    way = make("follow", data, ROOT, number).splitlines()
    steps = (
        "cases .*: case_submitted",
        "documents .*receives case_received",
        "email case_received",
    )
    found = [next(n for n, line in enumerate(way) if re.search(step, line)) for step in steps]
    assert found[0] == min(found)


def letter_is_ordered(system: Description, caseworker: Visitor, case_id: str) -> None:
    """Request a deficiency letter and wait until its event exists only in the broker."""
    caseworker.act(case_id, "assign")
    due = (clock.today() + timedelta(days=21)).isoformat()
    missing = [{"code": "clarify", "text": "Hvilken dybde får grøften?"}]
    caseworker.act(case_id, "request_information", missing=missing, due_on=due, severity="minor")
    until(lambda: not database(system, "cases", WAITS), what="the event to be published")


def database(system: Description, name: str, statement: str) -> list[tuple[Any, ...]]:
    """Execute a statement; return its rows if it is a SELECT."""
    with Server.at(system.superuser_url).connected(name, autocommit=True) as connection:
        if statement.lstrip().startswith("SELECT"):
            return rows(connection, statement)
        connection.cursor().execute(statement)
        return []


def no_events_during_check(system: Description, monkeypatch: pytest.MonkeyPatch) -> None:
    """Assert that no service can commit an event while the database snapshots are opened."""
    look_at = snapshot.open_snapshot

    def tried(server: Server, readers: ExitStack, name: str) -> Connection:
        for other in DATABASES:
            with pytest.raises(LockNotAvailable):
                database(system, other, PAST_THE_HOLD)
        return look_at(server, readers, name)

    monkeypatch.setattr(snapshot, "open_snapshot", tried)
    with snapshot.consistent_snapshot(Server.at(system.superuser_url)) as seen:
        assert set(seen) == set(DATABASES)
        database(system, "cases", PAST_THE_HOLD)


def make(
    command: str, data: DataFolder, backups: Path, *arguments: str, release: Path = ROOT
) -> str:
    """Run the command behind a `make` target and return its output."""
    done = subprocess.run(
        [release / PYTHON.relative_to(ROOT), "-m", "deploy.local", command, *arguments],
        cwd=release,
        env={**os.environ, "DATA": str(data.root), "BACKUPS": str(backups)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


def copy(source: Path, target: Path) -> None:
    """Copy a file or a folder."""
    if source.is_dir():
        shutil.copytree(source, target)
    else:
        shutil.copy2(source, target)


def test_a_backup_retains_and_names_a_file_that_the_store_has_lost(tmp_path: Path) -> None:
    with Testbed() as portal:
        with logged_in(portal.here) as firm:
            received(firm)
        assert "missing" not in make("backup", portal.data, tmp_path)
        saved = next(tmp_path.glob("objects/sha256/*/*"))
        (portal.data.root / saved.relative_to(tmp_path)).unlink()

        assert saved.stem in make("backup", portal.data, tmp_path)
    newest = Backups(tmp_path).find()
    assert newest.missing == [saved.stem]
    assert [key for key in newest.files if saved.stem in key]

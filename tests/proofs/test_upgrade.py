"""Data written by a release is intact in this version, in place and from a backup.

The system tests upgrade the latest release. With `UPGRADE` set, as in `make proofs`, every release
is upgraded and restored from its backup, and the latest one is also rolled back to it.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from deploy.local.description import Description
from deploy.local.paths import ROOT
from deploy.local.testbed import Testbed
from services.chassis import clock
from tests.journeys.visitor import Visitor
from tests.proofs import upgrade_corrections, upgrade_events, upgrade_modules, upgrade_water
from tests.proofs import upgrade_data as data
from tests.proofs.test_backup import make
from tests.releases.changelog import names_since
from tests.releases.source import RELEASES, runnable
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(900)
FULL_PROOF = "UPGRADE" in os.environ
LAST_WITHOUT_REMOVALS = "0.6"


@dataclass(frozen=True)
class Before:
    """What the old release stored and returned."""

    stored: data.Stored
    responses: dict[str, Any]
    audit_log: dict[str, Any]
    cookies: data.Cookies


@pytest.mark.parametrize("release", RELEASES if FULL_PROOF else RELEASES[-1:])
def test_data_of_a_release_is_intact_after_the_upgrade(release: str, tmp_path: Path) -> None:
    old, backups = runnable(release, tmp_path / release), tmp_path / "backups"
    backups.mkdir()
    has_backups = FULL_PROOF and release != RELEASES[0]
    is_latest = release == RELEASES[-1]

    with Testbed(release=old) as testbed:
        with data.users(testbed.here) as clients:
            if has_outages := RELEASES.index(release) >= 4:
                upgrade_water.write(testbed.here, clients, RELEASES.index(release) + 1)
            before = write_and_read(clients, release)
            if has_backups:
                make("backup", testbed.data, backups, release=old)
            waiting = upgrade_events.leave_waiting(testbed.here, clients)
        testbed.stop()

        testbed.start()
        assert_opens_whole(testbed.here, before)
        with data.users(testbed.here) as clients:
            upgrade_events.assert_handled(testbed.here, clients, waiting)
        later = waiting.queued.case_id
        if has_backups:  # before further work, whose loss a restore would note on its cases
            assert_backup_restores(testbed, backups, ROOT, before, later)
        with data.users(testbed.here) as clients:
            assert_journals_are_complete(clients["caseworker"], before.stored)
            assert_work_continues(clients, before.stored)
            if before.stored.format == 4:
                upgrade_modules.assert_owners_and_orders_are_converted(clients, before.stored)
                upgrade_modules.assert_paper_cases_are_repaired(clients, before.stored)
            if before.stored.format >= 6:
                upgrade_corrections.assert_reversal_continues(clients, before.stored)
            if has_outages:
                upgrade_water.assert_outages_continue(testbed.here, clients)
            if before.stored.staff_cases:
                upgrade_modules.assert_meters_are_whole(clients)
                upgrade_modules.assert_the_firm_gets_its_own_mail(clients)
        if is_latest and FULL_PROOF:
            assert_backup_restores(testbed, backups, old, before, later)


def write_and_read(clients: data.Users, release: str) -> Before:
    """Create test data in the old release; record its API responses, audit log and cookies."""
    stored = data.write(clients, release)
    if stored.format >= 4:
        upgrade_modules.write(clients, stored)
    if stored.format >= 6:
        upgrade_corrections.write(clients, stored)
    responses = settled(lambda: read_back(clients, stored))
    audit_log = data.audit_log(clients["administrator"])
    assert {entry["service"] for entry in audit_log.values()} >= {"cases", "documents", "identity"}
    cookies = {role: dict(client.cookies) for role, client in clients.items()}
    return Before(stored, responses, audit_log, cookies)


def settled(read: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    """Read until nothing changes for longer than the journal takes to number an entry."""
    last, since = read(), clock.monotonic()

    def is_quiet() -> bool:
        nonlocal last, since
        if clock.monotonic() < since + 4:
            return False
        earlier, last, since = last, read(), clock.monotonic()
        return earlier == last

    until(is_quiet, within=120, what="the old release's background work")
    return last


def read_back(clients: data.Users, stored: data.Stored) -> dict[str, Any]:
    modules = upgrade_modules.read_back(clients, stored) if stored.owner_page else {}
    return data.read_back(clients, stored) | modules


def assert_opens_whole(system: Description, before: Before) -> None:
    """Assert that responses, files and audit entries are unchanged, using pre-upgrade sessions."""
    with data.users(system, before.cookies) as clients:
        responses = read_back(clients, before.stored)
        changed = data.differences(before.responses, responses, names_since(LAST_WITHOUT_REMOVALS))
        assert not (listed := "\n".join(changed)), listed
        views = responses["firm /saved-views"]["items"]
        assert [x["filters"]["waiting_on"] for x in views if x["name"] == "Hos oss"] == ["firm"]
        audit_log = data.audit_log(clients["administrator"])
        assert list(data.differences(before.audit_log, audit_log)) == []
        for path in before.stored.previews:
            data.wait_for_preview(clients["firm"], path)
    with Visitor(system, compares=False) as program:
        headers = {"Authorization": f"Bearer {before.stored.api_key}"}
        assert program.get(f"/cases/{before.stored.cases['decided']}", headers=headers)["decision"]


def assert_journals_are_complete(caseworker: Visitor, stored: data.Stored) -> None:
    """Assert that the application, a message, an answer and a transfer have become entries."""
    decided, deficient = (
        until(partial(data.generated_entries, caseworker, stored.cases[name]), within=90, what=name)
        for name in ("decided", "deficient")
    )
    assert "Innsendt skjema" in decided["application"]
    assert "Når kan vi starte?" in decided["message"]
    assert "Hvor dypt? Grøften blir 1,8 m dyp." in deficient["answer"]
    entries = partial(data.generated_entries, caseworker, stored.cases["transferred"])
    assert "Ny utførende" in until(lambda: entries().get("outcome"), what="the transfer's entry")


def assert_work_continues(clients: data.Users, stored: data.Stored) -> None:
    """Assert that old cases can be changed, new ones submitted, and audit hash chains verify."""
    firm = clients["firm"]
    draft = firm.get(f"/cases/{stored.cases['draft']}")
    body = {"version": draft["version"], "values": {"description": "Bytte av vannmåler."}}
    saved = firm.request_json("PATCH", f"/cases/{draft['case_id']}/form", json=body)
    assert (draft["values"] | draft["unfinished"]).items() <= (
        saved["values"] | saved["unfinished"]
    ).items()
    assert not firm.get(f"/cases/{draft['case_id']}/check")["complete"]

    deficient = stored.cases["deficient"]
    item = firm.get(f"/cases/{deficient}")["deficiencies"][-1]["items"][-1]
    answers = [{"item_id": item["item_id"], "text": "PE 100."}]
    assert firm.act(deficient, "supplement", answers=answers)["status"] == "supplemented"
    data.received(firm)
    data.audit_log(clients["administrator"])


def assert_backup_restores(
    testbed: Testbed, backups: Path, release: Path, before: Before, later: str
) -> None:
    """Assert that `release` can restore the old backup, which lacks the case with id `later`."""
    testbed.stop()
    if release != ROOT:  # an old release cannot read the sandbox's newer message log
        shutil.rmtree(testbed.data.root / "sandbox")
    assert "0 differences" in make("restore", testbed.data, backups, release=release)
    testbed.start(release)
    assert_opens_whole(testbed.here, before)
    with data.users(testbed.here, before.cookies) as clients:
        assert clients["firm"].refused("GET", f"/cases/{later}")[0] == 404
        data.received(clients["firm"])

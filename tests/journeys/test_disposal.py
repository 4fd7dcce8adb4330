"""After a disposal by the running services, a marker remains only where docs/retention.md says."""

from __future__ import annotations

import os
from contextlib import suppress
from functools import partial
from pathlib import Path

import pytest
from sqlalchemy import create_engine, make_url
from sqlalchemy.pool import NullPool

from services.chassis.transport.topology import SERVICES
from tests.journeys.cases import sent_in
from tests.support.markers import EXPIRING_TABLES, tables_matching, text_of
from tests.support.waiting import until

pytestmark = pytest.mark.stops_processes
ARCHIVIST = ("arkiv@vann.example", "+4790000017")
WRITTEN, ADDRESS = "Kvikkzolv", "Zirkonveien"
AGEING = {
    "cases": """UPDATE "case" SET updated_at = now() - interval '2 years'""",
    "documents": """
        UPDATE document SET sent_at = now() - interval '2 years';
        UPDATE retention_rule SET approved_at = now() - interval '8 days'""",
}


def files_with(folder, word):
    found = []
    for path in (Path(parent, name) for parent, _, names in os.walk(folder) for name in names):
        with suppress(FileNotFoundError):  # the disposal deletes files and folders meanwhile
            found += [path] if word in text_of(path.read_bytes()) else []
    return found


@pytest.mark.timeout(600)
def test_disposal_leaves_only_the_audit_log(testbed, firm_admin, staff, new_client):
    server, data = make_url(testbed.superuser_url), Path(testbed.data_dir)
    databases = {x: create_engine(server.set(database=x), poolclass=NullPool) for x in SERVICES}
    caseworker, administrator, archivist = (
        staff("caseworker"),
        staff("administrator"),
        new_client("operator"),
    )
    archivist.log_in(*ARCHIVIST)
    archivist.request_json("PUT", "/operator/archive/settings", json={"since": "2020-01-01"})
    rule = {"type": "SAN", "years": 1, "basis": "Planen"}
    [rule] = archivist.post("/operator/retention-rules", rule)["items"]
    administrator.post(f"/operator/retention-rules/{rule['rule_id']}/approve")

    place = {"kommunenr": "4601", "gnr": 164, "bnr": 123, "address": f"{ADDRESS} 1"}
    answers = dict.fromkeys(("owner_name", "description", "own_reference"), WRITTEN)
    case = f"/cases/{sent_in(firm_admin, 'SAN', properties=[place], **answers)['case_id']}"
    firm_admin.post(f"{case}/messages", {"kind": "notice", "text": WRITTEN})
    caseworker.post(f"{case}/messages", {"kind": "internal_note", "text": f"{WRITTEN}notat"})
    firm_admin.post(f"{case}/actions/withdraw", {"reason": WRITTEN})

    def tables_with(word):
        found = {f"{name}.{x}" for name, db in databases.items() for x in tables_matching(db, word)}
        return found - EXPIRING_TABLES

    def is_archived(last_record):
        entries = archivist.get(f"{case}/documents")["items"]
        states = [each["state"] for each in archivist.get(f"/operator{case}/archive")["items"]]
        return last_record in [x["record"] for x in entries] and states == ["filed"] * len(entries)

    for last_record in ("outcome", "internal"):  # the first order adds the note to the journal
        until(partial(is_archived, last_record), what="the hand-over")
        assert {"notify.case_party", "cases.case", "documents.record_sheet"} <= tables_with(WRITTEN)
        assert files_with(data / "objects", WRITTEN)
        for service, statement in AGEING.items():
            with databases[service].begin() as connection:
                connection.exec_driver_sql(statement)
        restart_documents(testbed)

    until(lambda: archivist.get("/operator/disposals")["items"], what="the disposal")
    restart_documents(testbed)
    until(lambda: not files_with(data / "objects", WRITTEN), what="the deletion of the files")
    assert (tables_with(WRITTEN), tables_with(ADDRESS)) == (set(), {"cases.audit"})
    assert files_with(data / "logs", WRITTEN) == []
    assert files_with(data / "sandbox" / "archive", f"{WRITTEN}notat")
    assert "case_disposed" in administrator.request("GET", "/operator/audit.csv").text


def restart_documents(testbed):
    """Periodic tasks run when their service starts."""
    testbed.control.stop("documents")
    testbed.control.start("documents")
    testbed.control.wait_ready("documents")

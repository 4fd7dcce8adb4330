"""A utility's key opens what its scope names, and nothing else."""

from __future__ import annotations

import time
from collections.abc import Callable

from tests.journeys.visitor import Visitor
from tests.support.waiting import until


def test_a_key_with_fees_read_opens_only_the_invoice_basis(staff: Callable[[str], Visitor]) -> None:
    administrator = staff("administrator")
    key = administrator.post("/operator/api-keys", {"name": "Faktura", "scopes": ["fees:read"]})
    headers = {"Authorization": f"Bearer {key['secret']}"}
    expected = {
        "/operator/invoice-basis": 200,
        "/operator/invoice-basis.csv": 200,
        "/operator/prices": 403,
        "/cases": 403,
    }
    with Visitor(administrator.testbed, "operator", compares=False) as program:
        found = {
            path: program.request("GET", path, headers=headers).status_code for path in expected
        }
    administrator.request_json("DELETE", f"/operator/api-keys/{key['key_id']}")
    assert found == expected


def test_a_key_with_audit_read_follows_the_log_and_nothing_else(
    staff: Callable[[str], Visitor],
) -> None:
    administrator = staff("administrator")
    assert administrator.request("GET", "/cases.csv").is_success
    key = administrator.post("/operator/api-keys", {"name": "SIEM", "scopes": ["audit:read"]})
    headers, query, entries = {"Authorization": f"Bearer {key['secret']}"}, {"limit": 500}, []
    with Visitor(administrator.testbed, "operator") as program:

        def has_export() -> bool:
            time.sleep(1)  # within the key's rate limit
            page = program.get("/operator/audit/feed", params=query, headers=headers)
            query["cursor"] = page["cursor"]
            entries.extend(page["items"])
            return any(
                x["tag"] == "list_exported" and "administrator" in x["actor_roles"] for x in entries
            )

        until(has_export, within=90, what="the export in the feed")
        assert len({each["entry_id"] for each in entries}) == len(entries)
        for path, status in (
            ("/operator/audit", 403),
            ("/cases", 403),
            ("/operator/audit/feed?cursor=æ", 422),
        ):
            assert program.refused("GET", path, headers=headers)[0] == status

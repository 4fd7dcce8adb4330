"""A billing system reads the invoice basis with a key, and nothing else."""

from __future__ import annotations

from collections.abc import Callable

from tests.journeys.visitor import Visitor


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

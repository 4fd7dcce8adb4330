"""The calls and SQL statements of the most visited pages. See docs/performance.md."""

from __future__ import annotations

from typing import get_args

import pytest

from services.chassis import clock
from services.chassis.transport.unit_of_work import UnitOfWork
from services.identity.contract.types.enums import StaffRole
from tests.journeys.cases import decided, sent_in
from tests.journeys.test_work_api import ordered
from tests.storage.cases.statements import observed

MAX_OPERATIONS = 4


def busy_case(firm, caseworker, approver):
    """Return an approved case with a corrected answer, a condition, an order and messages."""
    case_id = sent_in(firm, "SAN")["case_id"]
    caseworker.act(case_id, "assign")
    missing = {"code": "correct_field", "text": "Hvilket ordrenummer?", "target": "own_reference"}
    [item] = caseworker.act(case_id, "request_information", missing=[missing])["deficiencies"][0][
        "items"
    ]
    firm.act(case_id, "supplement", answers=[{"item_id": item["item_id"], "value": "A-17"}])
    caseworker.act(case_id, "accept_supplement")
    decided(caseworker, approver, case_id, "approved")
    ordered(firm, case_id, "shut_off")
    for who in (firm, caseworker):
        who.post(f"/cases/{case_id}/messages", {"text": "Hei"})
    return case_id


@pytest.fixture
def cost_of(local_portal, monkeypatch):
    """Return a function that loads a page twice, and counts the second load's work."""
    serve, operations = UnitOfWork.serve, []

    def counting(self, spec, call):
        operations.append(spec.name)
        return serve(self, spec, call)

    def measure(visitor, path):
        statements = []
        with monkeypatch.context() as patch:
            now = clock.monotonic()
            patch.setattr(clock, "monotonic", lambda: now)  # no cache expires in between
            visitor.page(path)
            operations.clear()
            patch.setattr(UnitOfWork, "serve", counting)
            with observed(statements.append, *local_portal.engines):
                visitor.page(path)
        return [*operations], statements

    return measure


def test_each_page_stays_within_its_budget(firm_admin, staff, cost_of):
    caseworker = staff("caseworker")
    cases = [sent_in(firm_admin, "PASL-FETT")["case_id"]]
    cases.append(busy_case(firm_admin, caseworker, staff("approver")))
    cases += [each["case_id"] for each in firm_admin.get("/cases")["items"] if each["number"]]
    pages = [
        *((firm_admin, x, 15) for x in ("/saker", "/saker?vis=alle", "/saker?vis=alle&q=vei")),
        *((caseworker, x, 15) for x in ("/", "/?vis=alle", "/?vis=alle&q=vei")),
        *((firm_admin, f"/saker/{x}", 15) for x in dict.fromkeys(cases)),
        *((caseworker, f"/saker/{x}", 25) for x in dict.fromkeys(cases)),
    ]

    over = {}
    for visitor, path, most in pages:
        operations, statements = cost_of(visitor, path)
        assert statements
        if len(operations) > MAX_OPERATIONS or len(statements) > most:
            over[visitor.portal, path] = operations, len(statements)
    assert over == {}


def test_the_start_page_and_the_search_stay_within_the_budget_for_all_roles(
    firm_admin, staff, cost_of
):
    administrator = staff("administrator")
    busy_case(firm_admin, staff("caseworker"), staff("approver"))
    sent_in(firm_admin, "RORM")
    administrator.post(
        "/operator/case-rules", {"kind": "routing", "name": "Nord", "to_zone": "nord"}
    )
    [person] = administrator.get("/operator/staff", params={"q": "Arild"})["items"]
    administrator.post(
        f"/operator/staff/{person['person_id']}/roles", {"roles": get_args(StaffRole)}
    )
    office = staff("archivist")  # logs in now, since a session's roles are cached for a moment

    for path in (
        "/i-dag",
        *(f"/sok?q={q}" for q in ("storgata", "900+00+001", "2027/4716", "164/1")),
    ):
        operations, statements = cost_of(office, path)
        assert "Innhold" in office.page(path)
        assert len(operations) <= MAX_OPERATIONS, (path, operations)
        assert len(statements) <= 15, (path, statements)

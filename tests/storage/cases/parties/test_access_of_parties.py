"""Access to each case operation for firms that were only invited, left, or lost the case."""

from __future__ import annotations

import pytest
from sqlalchemy import Select, bindparam, select

from services.cases.contract.operations.parties import EndParty, TransferCase
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.model import Case
from services.cases.store import access, cases
from services.cases.store.access import Side
from services.chassis.transport.specs import OperationSpec
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import PRO, invited, joined, know
from tests.storage.cases.parties.test_transfers import BOTH_SAID
from tests.storage.cases.people import CASEWORKER, FIRM, STRANGER
from tests.storage.cases.test_access_rules import ABOUT_A_CASE, _request

pytestmark = pytest.mark.slow

A_FIRMS = [spec for spec in ABOUT_A_CASE if "contractor" in spec.request.access.grants]
SEES_WHAT_IT_SAW = {
    "get_case",
    "get_case_for_stream",
    "get_case_map",
    "get_timeline",
    "load_case_page",
}
"""The only operations open to a former firm. They show the case as it was at the transfer."""


@pytest.mark.parametrize("spec", A_FIRMS, ids=lambda spec: spec.name)
def test_invited_departed_and_former_firms_have_no_access(
    driver: Driver, spec: OperationSpec
) -> None:
    requested, left, lost = (driver.assigned() for _ in range(3))
    know(driver)
    invited(driver, requested)
    driver.request(EndParty(party_id=joined(driver, left, "contribute")), FIRM)
    transfer = TransferCase(
        case_id=lost.case_id, orgnr=PRO.firm_orgnr, reason="Byttet", confirmations=BOTH_SAID
    )
    driver.request(transfer, CASEWORKER)
    for case, outsider in ((requested, PRO), (left, PRO), (lost, FIRM)):
        if outsider is FIRM and spec.name in SEES_WHAT_IT_SAW:
            driver.request(_request(spec.request, case.case_id), outsider)
            continue
        refusal = driver.refused(_request(spec.request, case.case_id), outsider)
        assert refusal.code == "CaseNotFound", outsider.firm_name


def test_without_the_access_predicate_another_firm_can_read_the_case(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = driver.assigned()
    assert driver.refused(GetCase(case_id=case.case_id), STRANGER).code == "CaseNotFound"
    assert driver.request(ListCases(), STRANGER).items == []

    def open_door(_side: Side, *, lock: bool) -> Select[Case]:
        assert not lock
        return select(Case).where(Case.id == bindparam("case_id"))

    monkeypatch.setattr(cases, "_one_visible", open_door)
    monkeypatch.setattr(cases, "_one_to_read", cases._one_to_read.__wrapped__)
    for module in (access, cases):
        monkeypatch.setattr(module, "access_level_of", lambda _case, _actor: "read")
    assert driver.look(case, STRANGER).number == case.number

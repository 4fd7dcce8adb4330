"""Tenant and firm isolation for every operation that takes a case id."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from services.cases.contract.operations.drafts import RestoreDraft
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.service import CasesService
from services.chassis.messages import Actor, Request
from services.chassis.messages.contracts import declared_in
from services.chassis.transport.specs import OperationSpec, declared
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import (
    CASEWORKER,
    EDITOR,
    ELSEWHERE,
    FIRM,
    OTHER_STAFF,
    STRANGER,
)

SAID: dict[str, Any] = {
    "duty_id": "none",
    "until": "2030-01-02",
    "case_ids": ["x"],
    "document_id": "x",
    "field": "photos",
    "version": 1,
    "values": {},
    "missing": [MissingItem(text="Kart")],
    "due_on": date(2099, 1, 1),
    "answers": [Answer(item_id="x", text="x")],
    "outcome": "approved",
    "text": "Tekst",
    "reason": "Grunn",
    "own_reference": "P-1",
    "up_to": 1,
    "orgnr": "312124718",
    "role": "PRO",
    "kind": "shut_off",
    "item": "trench_photos",
    "item_ids": ["x"],
    "point_ids": ["item-sketch"],
    "person_id": "x",
    "approved": True,
    "freeze_id": "x",
    "unit_id": "x",
    "layer_id": "x",
    "number": 0,
    "opinion_id": "x",
    "question": "Kapasitet?",
    "answer": "Ja",
    "legal_basis": "Hjemmel",
    "repair_by": date(2099, 1, 1),
    "respond_by": date(2099, 1, 1),
    "ground": "invalid",
    "zone": "fordeling",
    "letter": "receipt",
}
ABOUT_A_CASE = [
    spec
    for spec in declared(CasesService, OperationSpec)
    if "case_id" in spec.request.model_fields and spec.request.model_fields["case_id"].is_required()
]


def _request(kind: type[Request[Any]], case_id: str) -> Request[Any]:
    fields = kind.model_fields
    needed = {n: v for n, v in SAID.items() if n in fields and fields[n].is_required()}
    if kind is RestoreDraft:
        needed["to"] = 1
    return kind(case_id=case_id, **needed)  # type: ignore[call-arg]  # generated


def _outsiders(spec: OperationSpec) -> list[Actor]:
    firm = [STRANGER, ELSEWHERE, FIRM.model_copy(update={"roles": frozenset()})]
    staff = [OTHER_STAFF, EDITOR, CASEWORKER.model_copy(update={"utility": ""})]
    return (firm if "contractor" in spec.request.access.grants else []) + (
        staff if "operator" in spec.request.access.grants else []
    )


@pytest.mark.parametrize("spec", ABOUT_A_CASE, ids=lambda spec: spec.name)
def test_a_foreign_case_is_an_unknown_case(driver: Driver, spec: OperationSpec) -> None:
    case = driver.assigned()
    assert _outsiders(spec)
    for outsider in _outsiders(spec):
        foreign = driver.refused(_request(spec.request, case.case_id), outsider)
        unknown = driver.refused(_request(spec.request, "unknown"), outsider)
        assert foreign.on_the_wire() == unknown.on_the_wire()
        roles = spec.request.access.grants[outsider.audience].roles
        needs_role = roles and (outsider.roles.isdisjoint(roles) or not outsider.utility)
        assert foreign.code == ("RoleMissing" if needs_role else "CaseNotFound")


def test_a_draft_is_unknown_to_staff(driver: Driver) -> None:
    assert (
        driver.refused(GetCase(case_id=driver.draft().case_id), CASEWORKER).code == "CaseNotFound"
    )


def test_every_request_of_the_contract_has_its_operation_exposed() -> None:
    requested = declared_in("services.cases.contract.operations", Request)
    named = {request.operation() for request in requested}
    exposed = {spec.name for spec in declared(CasesService, OperationSpec)}
    assert named == exposed


def test_anonymous_and_system_callers_see_no_case(driver: Driver) -> None:
    case = driver.submitted()
    for nobody in (Actor(), Actor.system("documents", FIRM.utility)):
        assert driver.refused(GetCase(case_id=case.case_id), nobody).code == "RoleMissing"

"""A firm's own reference is shown to no other firm."""

from __future__ import annotations

from services.cases.contract.operations import parties
from services.cases.contract.operations.deficiencies import (
    GetSubmissions,
    RequestInformation,
    SupplementCase,
)
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.types.deficiencies import Answer, MissingItem
from tests.storage.cases.desk import Desk
from tests.storage.cases.feed.test_feed import read
from tests.storage.cases.parties.test_parties import PRO, joined, know
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, READER

REFERENCE = "Blåmeis"


def test_transfer_clears_the_reference(desk: Desk) -> None:
    case = desk.submitted(own_reference=REFERENCE)
    know(desk)
    desk.ask(transfer(case), CASEWORKER)
    assert desk.told("firm_changed_on_case")[-1]["own_reference"] == ""
    view = desk.ask(SupplementCase(case_id=case.case_id, text="Vi tok over"), PRO)
    versions = desk.ask(GetSubmissions(case_id=case.case_id), PRO)
    assert REFERENCE not in repr((view, versions, read(desk, PRO)))
    assert desk.ask(ListCases(q=REFERENCE), PRO).items == []
    assert desk.look(case, FIRM).own_reference == REFERENCE


def test_new_application_starts_without_the_reference(desk: Desk) -> None:
    desk.ask(SetRules(transfer="new_application"), ADMINISTRATOR)
    case = desk.submitted(own_reference=REFERENCE)
    know(desk)
    desk.ask(transfer(case), CASEWORKER)
    assert [each.own_reference for each in desk.ask(ListCases(), PRO).items] == [""]


def test_party_can_neither_read_nor_search_the_reference(desk: Desk) -> None:
    case = desk.submitted(own_reference=REFERENCE, description="Blåleire i grøfta")
    joined(desk, case)
    (row,) = desk.ask(ListCases(shared=True, q="Blå"), PRO).items
    assert REFERENCE not in repr((row, desk.look(case, PRO)))
    assert desk.ask(ListCases(shared=True, q=REFERENCE), PRO).items == []
    assert desk.look(case, CASEWORKER).own_reference == REFERENCE


def test_only_the_applicant_sets_the_reference(desk: Desk) -> None:
    case = desk.submitted(own_reference=REFERENCE)
    joined(desk, case, "contribute")
    own = parties.SetOwnReference(case_id=case.case_id, own_reference="Dompap")
    assert desk.refused(own, PRO).code == "NotYourPart"
    assert desk.refused(own, READER).code == "RoleMissing"
    draft = own.model_copy(update={"case_id": desk.draft().case_id})
    assert desk.refused(draft, FIRM).code == "ActionNotOpen"
    before = desk.ask(transfer(case), CASEWORKER)
    after = desk.ask(own, PRO)
    assert after.values == {**before.values, "own_reference": "Dompap"}
    assert after.version > before.version
    assert read(desk, PRO)[-1].own_reference == "Dompap"
    assert len(desk.ask(ListCases(q="Dompap"), PRO).items) == 1
    assert desk.ask(own.model_copy(update={"own_reference": ""}), PRO).values == before.values


def test_corrected_reference_is_hidden_in_the_deficiency_letter(desk: Desk) -> None:
    case = desk.assigned()
    item = MissingItem(code="correct_field", text="Oppgi referanse", target="own_reference")
    asked = desk.ask(RequestInformation(case_id=case.case_id, missing=[item]), CASEWORKER)
    answer = Answer(item_id=asked.deficiencies[0].items[0].item_id, value=REFERENCE)
    desk.ask(SupplementCase(case_id=case.case_id, answers=[answer]), FIRM)
    joined(desk, case)
    assert REFERENCE not in repr(desk.look(case, PRO))
    desk.ask(transfer(case), CASEWORKER)
    assert REFERENCE not in repr(desk.look(case, PRO))

"""What an export has after casework, shielding, erasure and disposal. See docs/leaving.md."""

import pytest

from services.cases.contract.operations.completion import DeliverItem
from services.documents.inspector.write_letters import typeset_next_receipt
from tests.storage.lives.town import UTILITY
from tests.support.exports import read_folder, run_export


@pytest.fixture
def exported(life, databases, tmp_path_factory):
    def run():
        folder = tmp_path_factory.mktemp("export")
        life.town.portal.work(typeset_next_receipt)
        assert run_export(databases, folder, UTILITY) == []
        return read_folder(folder)

    return run


def found(tables, marks):
    return [each for each in marks if each in str(tables)]


def test_a_shielded_document_is_exported_with_its_shielding(life, exported):
    entry = life.town.entries()[0].document_id
    life.shield(entry)

    tables = exported()
    assert entry in [row["document_id"] for row in tables["documents"]]
    assert [row["basis"] for row in tables["shieldings"] if row["document_id"] == entry] == [
        "PERSONLIGE_FORHOLD"
    ]


def test_a_cases_other_firms_opinions_and_owners_answers_are_exported(life, exported):
    life.join("b")
    life.opinion()
    life.ask_owner("staff")
    life.answer_as_owner(confirms=True)

    tables = exported()
    for name in ("parties", "opinions", "owner_answers"):
        assert [row["case_id"] for row in tables[name]] == [life.case.case_id]


def test_an_erased_user_and_a_disposed_case_are_not_exported(life, exported):
    marks = ["fitter@liv.example", *map(str, life.model.answers.values())]
    assert found(exported(), marks) == marks

    life.erase()
    life.end()
    life.dispose()

    assert found(exported(), marks) == []


def test_a_proposal_that_awaits_approval_is_exported(life, exported):
    life.propose("approved_with_conditions")

    [case] = exported()["cases"]
    text, condition = map(str, life.proposed)
    assert case["proposal"]["text"] == text
    assert condition in str(case["proposal"]["conditions"])


def test_an_approved_case_has_its_lapse_date_and_outstanding_documentation(life, exported):
    life.approve()
    delivered, *owed = (each.item for each in life.case.checklist.owed)
    life.do("a", DeliverItem(**life.on, item=delivered, text="Levert"))

    [case] = exported()["open_cases"]
    assert owed
    assert case["outstanding"] == owed
    assert [each["item"] for each in case["checklist"]] == [
        each.item for each in life.case.checklist.items
    ]
    assert case["lapses_at"] == life.case.lapses_at.isoformat()


def test_no_password_key_or_secret_link_is_exported(life, exported):
    town = life.town
    life.ask_owner("staff")
    hashes = [each for (each,) in town.portal.sql("identity", "SELECT password FROM person")]

    secrets = [*town.secrets.values(), town.calendar, *life.links(), *hashes]
    assert life.links()
    assert found(exported(), secrets) == []


def test_an_unknown_table_makes_the_export_incomplete(life, databases, tmp_path):
    life.town.portal.sql("notify", "CREATE TABLE well (depth int)")
    try:
        [problem] = run_export(databases, tmp_path, UTILITY)
    finally:
        life.town.portal.sql("notify", "DROP TABLE well")
    assert problem.startswith("table well in notify")

"""What `site export` writes after shielding, erasure and disposal. See docs/leaving.md."""

from deploy.export.tables import TABLES
from tests.storage.lives.town import UTILITY


def exported(life):
    return {
        name: life.town.portal.sql(database, query.replace("%(utility)s", f"'{UTILITY}'"))
        for name, (database, query) in TABLES.items()
    }


def found(life, marks):
    text = str([tuple(row) for table in exported(life).values() for row in table])
    return [each for each in marks if each in text]


def test_a_shielded_document_is_exported_with_its_shielding(life):
    entry = life.town.entries()[0].document_id
    life.shield(entry)

    tables = exported(life)
    assert entry in [row.document_id for row in tables["documents"]]
    assert [row.basis for row in tables["shieldings"] if row.document_id == entry] == [
        "PERSONLIGE_FORHOLD"
    ]


def test_a_cases_other_firms_opinions_and_owners_answers_are_exported(life):
    life.join("b")
    life.opinion()
    life.ask_owner("staff")
    life.answer_as_owner(confirms=True)

    tables = exported(life)
    for name in ("parties", "opinions", "owner_answers"):
        assert [row.case_id for row in tables[name]] == [life.case.case_id]


def test_an_erased_user_and_a_disposed_case_are_not_exported(life):
    marks = ["fitter@liv.example", *map(str, life.model.answers.values())]
    assert found(life, marks) == marks

    life.erase()
    life.end()
    life.dispose()

    assert found(life, marks) == []

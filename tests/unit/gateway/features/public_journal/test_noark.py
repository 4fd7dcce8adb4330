"""Imported case numbers and empty values in the Noark 5 public journal."""

from __future__ import annotations

from datetime import date

import pytest

from gateway.features.public_journal.noark import journal_xml
from services.documents.contract.journals import PublicEntry, PublicJournalPage
from tests.support import seeded


@pytest.mark.parametrize(("number", "year"), [("2019/45", 2019), ("19/45", 2026), ("4512", 2026)])
def test_a_case_number_without_a_full_year_gets_that_of_the_entry(number, year):
    day = date(2026, 3, 2)
    entry = PublicEntry(
        entry_id=seeded.identifier(),
        journal_year=2026,
        journal_sequence=1,
        journal_number=1,
        journal_type="I",
        journalled_on=day,
        dated_on=day,
        case_number=number,
        case_title="Kum",
        title=None,
        correspondent=None,
        legal_basis="",
        restriction=None,
    )
    head = PublicJournalPage(
        utility="fjordby", utility_name="Fjordby", since=day, until=day, delay_days=0, items=[]
    )
    xml = journal_xml(head, [entry]).decode()
    assert f"<saksaar>{year}</saksaar>" in xml
    assert "skjermingshjemmel" not in xml

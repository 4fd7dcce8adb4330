"""The completion letter for the customer."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from services.cases.contract.events.completion import CompletionLetterOrdered
from services.chassis.i18n import Language
from services.chassis.objects import ObjectStore
from services.documents.inspector.write_letters import write_next_letter
from services.documents.letters.case_letters import letter_of
from services.documents.letters.letter import compose
from tests.storage.documents.letters.test_letters import text_of, utility
from tests.storage.documents.stories import NOON, about, consume, created, journal, submitted


def ordered(revision: int, review: str = "approved", **changes: Any) -> CompletionLetterOrdered:
    summary = {
        "completed_on": date(2023, 3, 10),
        "closed_at": NOON,
        "closed_by": "Siri Saksbehandler",
        "items": [{"label": {"nb": "Bilder av grøft"}, "review": review}],
        "inspection_failed": False,
        "duties": [],
        **changes,
    }
    client = {"kind": "person", "name": "Per Eier", "address": "Lia 3"}
    facts = about(revision, "closed", "nobody", client=client, summary=summary)
    return CompletionLetterOrdered(**facts)


def test_each_closing_gives_one_letter_that_replaces_the_last(store: ObjectStore) -> None:
    consume(utility(), created(), submitted(), ordered(12), ordered(12), ordered(15))
    while write_next_letter():
        pass
    first, second = journal()
    assert (first.letter, first.replaced_by) == ("completion", second.document_id)
    text = text_of(store, second.document_id)
    for part in ("Per Eier", "Lia 3", "Fjell Rør AS har meldt", "10. mars 2023", "Godkjent"):
        assert part in text


@pytest.mark.parametrize(
    ("language", "expected"),
    [
        ("nb", ("Ingen saksbehandler", "ikke kontrollert", "var ikke i orden")),
        ("nn", ("Ingen saksbehandlar", "ikkje kontrollert", "var ikkje i orden")),
        ("en", ("No caseworker", "not reviewed", "failed our last inspection")),
    ],
)
def test_letter_states_what_nobody_approved(language: Language, expected: tuple[str, ...]) -> None:
    event = ordered(12, "received", closed_by="", inspection_failed=True)
    sheet = str(compose(letter_of(event, NOON, None, {}), language, "Vannverket").sheet)
    assert all(part in sheet for part in expected)
    assert "Siri" not in sheet

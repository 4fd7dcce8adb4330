"""Matching `@name` against the names of colleagues."""

from __future__ import annotations

import pytest

from services.cases.contract.types.parties import PersonRef
from services.cases.messages.rules import find_mentions

NAMES = (
    "Geir Berg",
    "Geir Berg Olsen",
    "Anne Li",
    "Anne-Lise Dal",
    "Áile Sárá",
    "Per Ås",
    "Per Ås",
)
STAFF = [PersonRef(person_id=str(at), name=name) for at, name in enumerate(NAMES)]


@pytest.mark.parametrize(
    ("text", "names", "ambiguous"),
    [
        ("@anne, ser du?", ["Anne Li"], False),
        ("(@Anne-Lise)", ["Anne-Lise Dal"], False),
        ("Straße 1: @ÁILE", ["Áile Sárá"], False),
        ("@Geir Berg kan svare", ["Geir Berg"], False),
        ("@Geir Berg Olsen.", ["Geir Berg Olsen"], False),
        ("@Geir Bergen ringte", ["Geir Berg", "Geir Berg Olsen"], True),
        ("@Per", ["Per Ås", "Per Ås"], False),
    ],
)
def test_longest_match_wins(text: str, names: list[str], ambiguous: bool) -> None:
    [mention] = find_mentions(text, STAFF)
    assert ([each.name for each in mention.people], mention.is_ambiguous) == (names, ambiguous)


@pytest.mark.parametrize("text", ["post@anne.example", "@Annet", "@ Anne", "Anne", "@"])
def test_other_uses_of_the_sign_mention_nobody(text: str) -> None:
    assert find_mentions(text, STAFF) == []

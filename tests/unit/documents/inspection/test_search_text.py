"""Which characters of a page a phrase covers."""

from __future__ import annotations

import pytest

from services.documents.inspection.search_text import SearchText


@pytest.mark.parametrize(
    ("phrase", "text", "covered"),
    [
        ("Eva", "Hilsen E v a i dag", ["Eva"]),
        ("Eva", "hele vannet", []),
        ("hansen", "(HANSENS), Johansen.", ["HANSENS", "Johansen"]),
        ("Åse Fiske", "A\u030ase\r\n\ufb01s\u0002ke kom", ["A\u030ase\ufb01\ufb01ske"]),
        ("Nord-Hansen", "til Nord Hansen", ["NordHansen"]),
        ("1234 56 78903", "konto 1234.56.78903.", ["12345678903"]),
        ("Nord-Tveit", "Nord\u2011Tveit, Nord\u2212Tveit\u2014og", ["NordTveit"] * 2),
        ("Nord\u2013Tveit", "Nord-\u200bTveit", ["NordTveit"]),
        ("O\u2019Li", "O'Li O\u00b4Li O\u02bcLi", ["O'Li", "O\u00b4Li", "O\u02bcLi"]),
        ("--", "a -- b", []),
        ("Eva", "kapittel 2 e.v.a.", []),
    ],
)
def test_a_phrase_covers_whole_words(phrase: str, text: str, covered: list[str]) -> None:
    matches = SearchText(text).find(SearchText(phrase))
    assert ["".join(text[index] for index in match) for match in matches] == covered

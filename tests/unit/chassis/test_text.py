"""The normalisation of typed and pasted text."""

from __future__ import annotations

from xml.etree.ElementTree import fromstring
from xml.sax.saxutils import escape

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.chassis.text import clean_line, clean_text


@pytest.mark.parametrize("line_break", ["\r\n", "\r", "\v", "\f", "\x85", "\u2028", "\u2029"])
def test_every_line_break_separates_words(line_break: str) -> None:
    assert clean_text(f"to{line_break}tre") == "to\ntre"
    assert clean_line(f"to{line_break}tre") == "to tre"


@pytest.mark.parametrize(
    "mark", [*"\0\x1b\xad\u200b\u200c\u200d\u200e\u202a\u2066\u3164\ufeff\ufffc\uffff", "\ud83d"]
)
def test_invisible_characters_are_removed(mark: str) -> None:
    assert clean_line(f"{mark}Rør{mark}legger{mark}") == "Rørlegger"


@pytest.mark.parametrize(
    "text",
    [
        pytest.param("علی\u200cرضا", id="Persian"),
        pytest.param("ශ්\u200dරී", id="Sinhala"),
        pytest.param("👷🏽\u200d♀\ufe0f", id="emoji sequence"),
        pytest.param("🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f", id="flag"),
        pytest.param("\U0001fa8f", id="emoji of Unicode 16"),
        pytest.param("⌀160, 12 m², ½ ‰, Máret Čáhce", id="symbols"),
    ],
)
def test_joiners_and_symbols_that_carry_meaning_are_kept(text: str) -> None:
    assert clean_line(text) == text


def test_decomposed_letters_are_composed() -> None:
    assert clean_line("Pa\u030al") == "Pål"


def test_a_list_pasted_from_word_keeps_its_bullets() -> None:
    assert clean_text("\uf0b7\tkum\r\n\uf0b7\tsluk\r\n") == "• kum\n• sluk"


@settings(derandomize=True, database=None, deadline=None)
@given(st.text(st.characters() | st.sampled_from("\u200c\u200d\u200b\u030a\r\n aی👷")))
def test_the_result_is_stable_and_valid_in_xml(text: str) -> None:
    cleaned = clean_text(text)
    assert clean_text(cleaned) == cleaned
    assert (fromstring(f"<a>{escape(cleaned)}</a>").text or "") == cleaned  # noqa: S314 - own text

"""Rendering of text that editors type or paste."""

from __future__ import annotations

import pytest

from gateway.ui.emoji import with_hidden_emoji, without_emoji
from gateway.ui.prose import as_html, pieces_of


@pytest.mark.parametrize("bullet", ["•\t", "• ", "·       ", "\uf0b7 "])
def test_a_list_pasted_from_word_is_a_list(bullet: str) -> None:
    shown = as_html(f"Ta med:\n{bullet}kart\n{bullet}skisse")
    assert shown.count("<li>") == 2
    assert "<li>kart</li>" in shown


def test_pictures_and_freeze_placeholders_retain_their_position() -> None:
    text = "Før\n\n![Grøft](bilde:0190ab)\n\n{{freeze}}\n\nEtter `![x](bilde:y)`"
    seen = [(piece.kind, piece.value.strip()) for piece in pieces_of(text)]
    assert [each for each in seen if each != ("text", "")] == [
        ("text", "Før"),
        ("picture", "0190ab"),
        ("freeze", ""),
        ("text", "Etter `![x](bilde:y)`"),
    ]


def test_emoji_are_hidden_from_screen_readers() -> None:
    quiet = '<span aria-hidden="true">👉🏼</span>Takk &lt;3'
    assert with_hidden_emoji("👉🏼Takk <3") == quiet
    assert as_html("# 👉🏼Takk <3") == f"<h2>{quiet}</h2>\n"
    assert without_emoji("📢 Nytt pr 8. mars 📢") == "Nytt pr 8. mars"

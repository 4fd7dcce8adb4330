"""Letters with unusual characters and long words."""

from __future__ import annotations

from pathlib import Path

import pypdfium2
import pytest
import typst

from services.documents.letters import typesetting
from services.documents.letters.typesetting import CONTENTS, typeset
from tests.unit.documents.letters.test_letters import text_of, written

FILENAME = "2027-01-14_Nedre_Fjordbyveien_12B_situasjonsplan_VA_revisjon_C_godkjent_endelig.pdf"
RIGHT_MARGIN = (210 - 22) / 25.4 * 72
"""In points, with 1 mm of tolerance."""
NEIGHBOURS = "fall ≥ 10 ‰, dybde 1,5–2 m, ⌀160, Máret Čáhce"


@pytest.fixture
def without_fallback_fonts(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    absent = typesetting.Typesetter((tmp_path / "absent",))
    monkeypatch.setattr(typesetting, "_with_fallback_fonts", absent)


def characters(pdf: bytes) -> list[tuple[str, float]]:
    """Return each printed character with the position of its right edge."""
    pages = [page.get_textpage() for page in pypdfium2.PdfDocument(pdf)]
    return [
        (page.get_text_range(at, 1), page.get_charbox(at)[2])
        for page in pages
        for at in range(page.count_chars())
        if page.get_text_range(at, 1).strip()
    ]


def test_a_missing_glyph_affects_only_itself() -> None:
    letter = written("decision", text=f"\U00030000 {NEIGHBOURS}")
    assert f"□ {NEIGHBOURS}" in text_of(letter)


@pytest.mark.usefixtures("without_fallback_fonts")
def test_a_letter_renders_without_the_fallback_fonts() -> None:
    letter = written("decision", text=f"⁃ {NEIGHBOURS} 👍 王 x\u0f71 ተስፋይ")
    assert f"□ {NEIGHBOURS} □ □ x□ □□□□" in text_of(letter)


@pytest.mark.skipif(
    not all(folder.is_dir() for folder in typesetting.FALLBACK_FONTS),
    reason="the fallback fonts are not installed",
)
@pytest.mark.parametrize(
    "name",
    ["محمد", "ተስፋይ", "สมชาย", "王小明", "さくら", "김민준", "कमल", "கமல", "שרה", "⁃", "⚠"],
)
def test_fallback_fonts_cover_the_common_scripts(name: str) -> None:
    printed = text_of(written("decision", text=f"{name} 👍🏽"))
    assert {*name, "👍"} <= set(printed)
    assert "□" not in printed


@pytest.mark.parametrize("word", [FILENAME, "W" * 150, "0123456789" * 30])
def test_long_words_wrap(word: str) -> None:
    label = dict.fromkeys(("nb", "nn", "en"), "Vedlegg")
    contents = {
        "layout": CONTENTS,
        "language": "nb",
        "timestamp": 0,
        "title": "Innhold",
        "apart": "egen fil",
        "columns": ["Nr.", "Dokument", "Dato", "Side"],
        "rows": [{"number": "1", "name": word, "mark": "", "date": "14.01.2027", "pages": 1}],
    }
    for pdf in (
        written("receipt", summary=[[label, word]]).pdf,
        written("decision", text=word, title=word[:200]).pdf,
        typeset(contents),
    ):
        printed = characters(pdf)
        assert max(edge for _, edge in printed) < RIGHT_MARGIN
        assert word in "".join(character for character, _ in printed)


@pytest.mark.parametrize("kind", ["closing", "acceptance"])
def test_no_page_holds_only_the_closing(kind):
    sheet = written(kind).sheet
    for lines in range(0, 30, 2):
        filler = [{"kind": "paragraph", "lines": ["Linje"]}] * lines
        notes = [each for each in sheet["body"] if each["kind"] == "note"][-1:]
        body = [*filler, {"kind": "paragraph", "lines": ["Siste avsnitt"]}, *notes]
        *_, last = pypdfium2.PdfDocument(typeset(sheet | {"body": body}))
        assert "Siste avsnitt" in last.get_textpage().get_text_range(), lines


@pytest.mark.parametrize("notes", [0, 1])
def test_a_letter_may_have_no_block_but_a_note(notes):
    sheet = written("closing").sheet
    body = [each for each in sheet["body"] if each["kind"] == "note"][:notes]

    assert len(pypdfium2.PdfDocument(typeset(sheet | {"body": body}))) == 1


def test_an_error_other_than_a_missing_glyph_is_raised(tmp_path: Path) -> None:
    (tmp_path / "broken.typ").write_text('#panic("broken layout")')
    with pytest.raises(typst.TypstError, match="broken layout"):
        typesetting.Typesetter().render_with_squares({"layout": "broken", "timestamp": 0}, tmp_path)

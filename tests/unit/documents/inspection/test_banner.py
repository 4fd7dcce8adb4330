"""The banner added to the pages of a shielded (access-restricted) document."""

from __future__ import annotations

import io

import pikepdf
import pypdfium2
import pytest

from services.documents.inspection.banner import add_banner


@pytest.mark.parametrize("rotation", [0, 90, 180, 270])
def test_the_banner_is_at_the_displayed_top_and_covers_nothing(rotation: int) -> None:
    pdf, saved = pikepdf.new(), io.BytesIO()
    page = pdf.add_blank_page(page_size=(595, 595))
    page.obj.Rotate = rotation
    page.contents_add(b"0 g 0 0 595 595 re f 2 0 0 2 0 0 cm")
    add_banner(pdf, page, "SKJERMET: fvl. § 19")
    pdf.save(saved)
    image = pypdfium2.PdfDocument(saved.getvalue())[0].render().to_pil().convert("L")
    assert image.size == (595, 615)
    assert image.crop((0, 21, 595, 615)).getextrema() == (0, 0)
    assert image.crop((0, 0, 200, 19)).getextrema()[0] < 128
    assert image.crop((300, 0, 595, 19)).getextrema() == (255, 255)

"""A redacted copy has no trace of what was removed, and shows everything else."""

from __future__ import annotations

import io
from typing import Any

import pikepdf
import pypdfium2
import pytest
import typst
from PIL import Image, ImageChops

from services.cases.contract.events.endings import CaseClosed
from services.chassis.messages import InvalidRequest, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import NotAccepted, NotRedactable, NotShielded
from services.documents.contract.operations import (
    FindRedactionMatches,
    OpenContent,
    PreviewRedaction,
    RedactDocument,
)
from services.documents.inspector.inspect_files import inspect_next_file
from tests.storage.documents.entries import (
    ARCHIVIST,
    AUDITOR,
    lift,
    seen,
    shield,
    withdraw,
)
from tests.storage.documents.stories import (
    about,
    consume,
    created,
    run_operation,
    send_in,
    submitted,
    uploaded,
)

SECRET = "Åse Kvikksølvsen"
PHRASES = [SECRET, "01019012345"]
# The secrets are red and everything else is blue, so that the colours show what is left.
SOURCE = f"""
#set document(title: "{SECRET}")
#set page(width: 9cm, height: 8cm)
#set text(fill: rgb("#00f"), lang: "nb")
#let secret = text.with(fill: rgb("#f00"))
Naboen #secret[{SECRET}] klager.

Brev fra #secret[ÅSE \\ KVIKKSØLVSENS] advokat om #secret[010190 12345].

Hilsen #secret[Åse Kvikk-\\ sølvsen] i dag.
#pagebreak()
#rotate(90deg, reflow: true)[Tomt #secret[{SECRET}]]
"""


def pdf_with_secrets(rotation: int = 0) -> bytes:
    """Return a PDF that has the secret in its text, its title and a form field."""
    with pikepdf.open(io.BytesIO(typst.compile(SOURCE.encode()))) as pdf:
        font = pikepdf.Dictionary(
            Type=pikepdf.Name.Font, Subtype=pikepdf.Name.Type1, BaseFont=pikepdf.Name.Helvetica
        )
        appearance = pdf.make_stream(
            b"BT 1 0 0 rg /F 12 Tf 2 4 Td (01019012345) Tj ET",
            Subtype=pikepdf.Name.Form,
            BBox=[0, 0, 100, 20],
            Resources={"/Font": {"/F": font}},
        )
        field = pikepdf.Dictionary(
            Subtype=pikepdf.Name.Widget, FT=pikepdf.Name.Tx, T="fnr", V="01019012345", F=4
        )
        field.Rect, field.AP = [40, 10, 140, 30], {"/N": appearance}
        pdf.pages[0].Annots = [pdf.make_indirect(field)]
        pdf.Root.AcroForm = {"/Fields": pdf.pages[0].Annots}
        for page in pdf.pages:
            page.Rotate = rotation
        out = io.BytesIO()
        pdf.save(out)
    return out.getvalue()


def shielded(store: ObjectStore, content: bytes, filename: str = "klage.pdf") -> str:
    consume(created(), submitted())
    document = uploaded(store, content, filename)
    inspect_next_file()
    send_in(document)
    return shield(document.document_id).document_id


def draft(store: ObjectStore, document_id: str, **removals: Any) -> bytes:
    made = run_operation(PreviewRedaction(document_id=document_id, **removals), ARCHIVIST)
    return b"".join(store.get(made.key))


def coloured(pdf: bytes, page: int = 0) -> tuple[int, int]:
    """Return the numbers of red and of blue pixels on a page."""
    document = pypdfium2.PdfDocument(pdf)
    document.init_forms()
    red, _, blue = document[page].render(150 / 72).to_pil().convert("RGB").split()
    reds, blues = ImageChops.subtract(red, blue), ImageChops.subtract(blue, red)
    return sum(reds.histogram()[100:]), sum(blues.histogram()[100:])


@pytest.mark.parametrize("rotation", [0, 90])
def test_phrases_are_removed_wherever_and_however_they_are_written(
    store: ObjectStore, rotation: int
) -> None:
    original = pdf_with_secrets(rotation)
    result = draft(store, shielded(store, original), phrases=PHRASES)
    for page in (0, 1):
        (red_before, blue_before), (red, blue) = coloured(original, page), coloured(result, page)
        assert (red_before > 100, red) == (True, 0)
        assert blue > 0.5 * blue_before


def test_the_firm_gets_a_copy_without_text_or_metadata_even_in_a_closed_case(
    store: ObjectStore,
) -> None:
    original = shielded(store, pdf_with_secrets())
    consume(CaseClosed(**about(20, "closed", "nobody"), reason=""))
    request = RedactDocument(document_id=original, phrases=PHRASES, title="Klage 1/2")
    copy = run_operation(request, ARCHIVIST)
    assert seen() == []
    inspect_next_file()

    assert (seen(), copy.filename) == ([copy.document_id], "Klage 1-2.pdf")
    content = b"".join(store.get(run_operation(OpenContent(document_id=copy.document_id)).key))
    assert [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(content)] == [
        "",
        "",
    ]
    with pikepdf.open(io.BytesIO(content)) as pdf:
        assert "Kvikk" not in repr(list(pdf.objects))
        assert not {"/Metadata", "/AcroForm"} & set(pdf.Root.keys())


def test_matches_are_listed_with_the_areas_that_the_copy_blacks_out(store: ObjectStore) -> None:
    original = shielded(store, pdf_with_secrets(90))
    request = FindRedactionMatches(document_id=original, phrases=[*PHRASES, "Ukjent"])
    found = run_operation(request, ARCHIVIST)
    assert (found.counts, len(found.matches), found.pages_without_text) == ([4, 2, 0], 6, [])
    assert found.matches[0].context == f"Naboen {SECRET} klager."
    areas = [area for match in found.matches for area in match.areas]
    by_area, by_phrase = (
        draft(store, original, areas=areas),
        draft(store, original, phrases=PHRASES),
    )
    assert [coloured(by_area, page) for page in (0, 1)] == [
        coloured(by_phrase, page) for page in (0, 1)
    ]
    with pytest.raises(RoleMissing):
        run_operation(request, AUDITOR)


def test_form_that_restricts_editing_is_searched(store: ObjectStore) -> None:
    with pikepdf.open(io.BytesIO(pdf_with_secrets())) as pdf:
        pdf.save(out := io.BytesIO(), encryption=pikepdf.Encryption(owner="eier", user=""))
    assert coloured(draft(store, shielded(store, out.getvalue()), phrases=PHRASES))[0] == 0


def test_too_many_matches_are_refused_rather_than_cut(store: ObjectStore) -> None:
    original = shielded(store, typst.compile(b"ja " * 5001))
    with pytest.raises(InvalidRequest) as refusal:
        run_operation(FindRedactionMatches(document_id=original, phrases=["ja"]), ARCHIVIST)
    assert refusal.value.errors[0].code == "too_many_matches"


def test_an_area_is_removed_from_its_page_only(store: ObjectStore) -> None:
    original = pdf_with_secrets()
    result = draft(store, shielded(store, original), areas=[{"page": 1, "bottom": 0.8}])
    red, blue = coloured(result)
    assert (blue, red > 0) == (0, True)  # the form field is below the area
    assert min(coloured(result, 1)) > 0


@pytest.mark.parametrize(
    ("removals", "error"),
    [
        ({}, ("phrases", "nothing_to_redact")),
        ({"phrases": [SECRET, "Åse Kviksølvsen"]}, ("phrases.1", "phrase_not_found")),
        ({"phrases": ["--"]}, ("phrases.0", "phrase_not_found")),
        ({"areas": [{"page": 3}]}, ("areas", "not_a_choice")),
    ],
)
def test_a_request_that_would_remove_nothing_is_refused(
    store: ObjectStore, removals: dict[str, Any], error: tuple[str, str]
) -> None:
    original = shielded(store, typst.compile(f"Naboen {SECRET}".encode()))
    with pytest.raises(InvalidRequest) as refusal:
        draft(store, original, **removals)
    assert [(each.field, each.code) for each in refusal.value.errors] == [error]


def test_only_a_shielded_pdf_is_redacted_and_only_by_staff_who_may_shield(
    store: ObjectStore,
) -> None:
    photo = io.BytesIO()
    Image.new("RGB", (50, 50)).save(photo, "PNG")
    request = PreviewRedaction(
        document_id=shielded(store, photo.getvalue(), "foto.png"), phrases=PHRASES
    )
    with pytest.raises(RoleMissing):
        run_operation(request, AUDITOR)
    with pytest.raises(NotRedactable):
        run_operation(request, ARCHIVIST)
    lift(request.document_id)
    with pytest.raises(NotShielded):
        run_operation(request, ARCHIVIST)


def test_a_withdrawn_file_is_not_redacted(store):
    original = shielded(store, typst.compile(SECRET.encode()))
    withdraw(original)
    with pytest.raises(NotAccepted):
        draft(store, original, phrases=[SECRET])

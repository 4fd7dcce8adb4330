"""Page previews, which have the same access rules as their document."""

from __future__ import annotations

import io
import os

import pytest
from PIL import Image
from pypdf import PdfReader
from sqlalchemy import update

from services.cases.contract.events.drafts import FilesRemoved
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Busy
from services.chassis.objects import ObjectStore
from services.documents.contract.errors import DocumentNotFound, NotAccepted
from services.documents.contract.operations import (
    BindCaseFiles,
    DrawPage,
    GetDocument,
    GetStoredFiles,
    OpenContent,
    OpenPage,
)
from services.documents.contract.pages import OpenedPage, PageSize
from services.documents.files.sweeps import erase_removed
from services.documents.inspection import as_pdf
from services.documents.inspection.isolation import InspectionFailed
from services.documents.inspector.draw_pages import draw_next_page, draw_pages_when_idle
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.model import PagePicture
from services.documents.previews import page_pictures
from services.documents.store.pages import find_next_to_draw
from tests.storage.documents.entries import sent, shield
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    CASE,
    ELSEWHERE,
    KARI,
    NOBODY,
    OTHER_UTILITY,
    SIRI,
    STRANGER,
    SYSTEM,
    about,
    audit_log,
    consume,
    created,
    journal,
    later,
    received,
    run_operation,
    send_in,
    submitted,
    uploaded,
)
from tests.support.inputs import docx_method, heic_phone_photo, pdf_fdv_separator
from tests.unit.documents.samples import DWG, picture

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _case(store: ObjectStore) -> None:
    consume(created(), submitted())


def arrived(store: ObjectStore, content: bytes, filename: str = "plan.pdf") -> str:
    """Upload, inspect and send a file, and return its id."""
    document = uploaded(store, content, filename)
    inspect_next_file()
    send_in(document)
    return document.document_id


def pages_of(document_id: str) -> int | None:
    return run_operation(GetDocument(document_id=document_id)).pages


def seen(store: ObjectStore, document_id: str, page: int, size: PageSize) -> Image.Image:
    opened = run_operation(DrawPage(document_id=document_id, page=page, size=size))
    return Image.open(io.BytesIO(b"".join(store.get(opened.key))))


def test_blank_picture_is_flagged_even_if_an_earlier_release_rendered_it(
    store: ObjectStore,
) -> None:
    document_id = arrived(store, picture("TIFF"), "grått.tif")
    assert run_operation(DrawPage(document_id=document_id)).is_blank
    with begin(SYSTEM) as work:
        work.session.execute(update(PagePicture).values(is_blank=None))

    assert run_operation(OpenPage(document_id=document_id)).is_new
    assert run_operation(DrawPage(document_id=document_id)).is_blank
    assert not run_operation(OpenPage(document_id=document_id)).is_new


def test_page_is_rendered_on_first_view(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    document_id = arrived(store, pdf_fdv_separator())
    assert run_operation(OpenPage(document_id=document_id)).is_new

    assert seen(store, document_id, 2, "page").size == (1132, 1600)
    assert seen(store, document_id, 2, "large").height == 4800
    monkeypatch.setattr(page_pictures, "read_isolated", None)  # disable rendering
    assert seen(store, document_id, 2, "small").height == 192
    opened = run_operation(OpenPage(document_id=document_id, page=2))
    assert (opened.pages, opened.width, opened.height, opened.is_new) == (2, 595, 842, False)
    beyond = run_operation(OpenPage(document_id=document_id, page=3))
    assert (beyond.key, beyond.is_new) == ("", False)


def test_pages_require_read_access_to_the_file(store: ObjectStore) -> None:
    document_id = arrived(store, picture("PNG"), "skisse.png")
    look = DrawPage(document_id=document_id, size="small")
    assert run_operation(look, SIRI).key
    for actor in (STRANGER, ELSEWHERE, OTHER_UTILITY, NOBODY, SYSTEM):
        with pytest.raises(DocumentNotFound):
            run_operation(OpenPage(document_id=document_id, size="small"), actor)
    shield(document_id)
    assert run_operation(look, SIRI).key
    with pytest.raises(DocumentNotFound):
        run_operation(look, KARI)


def test_unaccepted_document_has_no_pages(store: ObjectStore) -> None:
    document_id = uploaded(store, picture("PNG"), "skisse.png").document_id
    with pytest.raises(NotAccepted):
        run_operation(DrawPage(document_id=document_id))


def test_page_views_are_audited_but_thumbnails_are_not(store: ObjectStore) -> None:
    def readers(actor: Actor, size: PageSize) -> list[str]:
        run_operation(DrawPage(document_id=document_id, size=size), actor)
        return [entry.actor["user_id"] for entry in audit_log("document_read")]

    document_id = arrived(store, heic_phone_photo(), "IMG_0001.HEIC")
    assert readers(KARI, "small") == []
    assert readers(KARI, "page") == ["kari"]
    assert sorted(readers(SIRI, "large")) == ["kari", "siri"]


def test_page_text_is_available_to_users_with_read_access(store: ObjectStore) -> None:
    document_id = arrived(store, pdf_fdv_separator())
    output = DrawPage(document_id=document_id, page=2, size="text")
    words = b"".join(store.get(run_operation(output).key)).decode()
    assert len(words.split()) > 10
    assert [entry.actor["user_id"] for entry in audit_log("document_read")] == ["kari"]
    with pytest.raises(DocumentNotFound):
        run_operation(output, STRANGER)
    photo = arrived(store, picture("PNG"), "skisse.png")
    opened = run_operation(DrawPage(document_id=photo, size="text"))
    assert (b"".join(store.get(opened.key)).strip(), opened.pages) == (b"", 1)


@pytest.mark.skipif(not as_pdf.can_convert("docx"), reason="LibreOffice is missing")
def test_office_file_is_previewed_and_its_content_is_unchanged(store: ObjectStore) -> None:
    document_id = uploaded(store, docx_method(), "metode.docx").document_id
    inspect_next_file()
    page = seen(store, document_id, 1, "page")
    assert page.height > page.width
    opened = run_operation(DrawPage(document_id=document_id, size="text"))
    assert "frostfritt" in b"".join(store.get(opened.key)).decode()
    file = run_operation(OpenContent(document_id=document_id))
    assert b"".join(store.get(file.key)) == docx_method()

    bound = run_operation(BindCaseFiles(case_id=CASE, names={}))
    pages = PdfReader(io.BytesIO(b"".join(store.get(bound.key)))).pages
    assert "frostfritt" in pages[1].extract_text()
    store.delete(bound.key)

    consume(FilesRemoved(**about(0, "submitted"), document_ids=[document_id]))
    with begin(SYSTEM) as work:
        erase_removed(work)
    assert list(store.walk("pages")) == []


def test_missing_libreoffice_does_not_mark_the_file_as_unrenderable(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(as_pdf, "can_convert", lambda _: False)
    document_id = arrived(store, docx_method(), "metode.docx")
    assert run_operation(DrawPage(document_id=document_id)) == OpenedPage(pages=None, is_new=True)
    assert draw_next_page() == 0, "nobody tries again and again"
    assert not run_operation(GetStoredFiles(), ADMINISTRATOR).shows_office
    monkeypatch.setattr(as_pdf, "can_convert", lambda _: True)
    assert run_operation(OpenPage(document_id=document_id)).is_new, "it is seen from now on"


def test_unrenderable_file_can_still_be_downloaded(store: ObjectStore) -> None:
    drawing = arrived(store, DWG, "tegning.dwg")
    assert (pages_of(drawing), run_operation(DrawPage(document_id=drawing)).key) == (0, "")

    broken = arrived(store, b"%PDF-1.4\n" + b"x" * 99 + b"\nstartxref\n9\n%%EOF\n")
    assert pages_of(broken) is None
    assert run_operation(DrawPage(document_id=broken)).key == ""
    assert pages_of(broken) == 0
    again = arrived(store, b"%PDF-1.4\n" + b"x" * 99 + b"\nstartxref\n9\n%%EOF\n")
    assert not run_operation(OpenPage(document_id=again)).is_new, (
        "the same bytes are not tried again"
    )
    assert run_operation(OpenContent(document_id=broken)).size


def test_page_too_heavy_for_a_large_picture_falls_back_to_a_smaller_one(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    document_id = arrived(store, pdf_fdv_separator())
    page = run_operation(DrawPage(document_id=document_id))
    monkeypatch.setattr(page_pictures, "read_isolated", lambda *_: b"too_complex")
    assert run_operation(DrawPage(document_id=document_id, size="large")) == page
    assert pages_of(document_id) == 2


@pytest.mark.parametrize("said", [b"", b"{}", b'{"pages":1,"width":1,"height":1,"lengths":[9]}\n'])
def test_malformed_renderer_output_shows_no_page(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch, said: bytes
) -> None:
    document_id = arrived(store, pdf_fdv_separator())
    monkeypatch.setattr(page_pictures, "read_isolated", lambda *_: said)
    assert run_operation(DrawPage(document_id=document_id)) == OpenedPage(pages=0)


def test_renderer_timeout_on_demand_does_not_mark_the_file_as_unrenderable(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    def hang(*_: object) -> bytes:
        raise InspectionFailed("deadline")

    document_id = arrived(store, pdf_fdv_separator())
    monkeypatch.setattr(page_pictures, "read_isolated", hang)
    with pytest.raises(Busy):
        run_operation(DrawPage(document_id=document_id))
    assert run_operation(OpenPage(document_id=document_id)).is_new
    assert draw_next_page() == 1  # in the background, retrying would block other files
    assert pages_of(document_id) == 0


def test_new_files_are_rendered_when_the_machine_is_idle(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    consume(utility(), received())
    older, newer = (arrived(store, picture("PNG", 64, side), "a.png") for side in (50, 60))
    monkeypatch.setattr(os, "getloadavg", lambda: (99.0, 99.0, 99.0))
    assert draw_pages_when_idle() == 0
    monkeypatch.setattr(os, "getloadavg", lambda: (0.0, 0.0, 0.0))
    assert draw_pages_when_idle() == 1
    assert (pages_of(older), pages_of(newer)) == (None, 1)
    assert [draw_pages_when_idle() for _ in range(2)] == [1, 0]  # receipts are not pre-rendered


def test_unopened_receipt_is_rendered_for_its_preview(store: ObjectStore) -> None:
    consume(utility(), received())
    [receipt] = journal()
    assert seen(store, receipt.document_id, 1, "page").height == 1600


def test_identical_file_uploaded_later_has_all_its_pages(store: ObjectStore) -> None:
    run_operation(DrawPage(document_id=arrived(store, pdf_fdv_separator())))
    later = arrived(store, pdf_fdv_separator())
    assert run_operation(OpenPage(document_id=later)).is_new
    assert run_operation(DrawPage(document_id=later)).pages == pages_of(later) == 2


def test_erasing_a_file_erases_its_page_pictures(store: ObjectStore) -> None:
    chosen = [uploaded(store, pdf_fdv_separator()).document_id for _ in range(2)]
    for _ in chosen:
        inspect_next_file()
    key = run_operation(DrawPage(document_id=chosen[0], size="small")).key
    assert [pages_of(each) for each in chosen] == [2, 2]
    for each, is_left in zip(chosen, (True, False), strict=True):
        consume(FilesRemoved(**about(0, "submitted"), document_ids=[each]))
        with begin(SYSTEM) as work:
            erase_removed(work)
        assert (store.head(key) is not None) == is_left


def test_background_rendering_skips_quarantined_and_month_old_files(
    store: ObjectStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    uploaded(store, picture("PNG"), "skisse.png")
    assert draw_next_page() == 0
    inspect_next_file()
    monkeypatch.setenv("ENVIRONMENT", "sandbox")
    monkeypatch.setenv("CLOCK_OFFSET", str(31 * 24 * 3600))
    assert draw_next_page() == 0


def test_only_files_from_the_last_30_days_are_drawn_in_the_background(store):
    consume(created(), submitted())
    sent(store)
    with begin(SYSTEM) as work:
        assert find_next_to_draw(work.session, later(days=29.9))
        assert not find_next_to_draw(work.session, later(days=30.1))

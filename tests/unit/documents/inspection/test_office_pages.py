"""Office files and drawings are converted to PDF without access to local files or the network."""

from __future__ import annotations

import io
import json
import os
import socket
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random

import pytest
from pypdf import PdfReader

from services.chassis import clock
from services.documents.inspection import as_pdf, isolation, page_pictures
from services.documents.inspection.isolation import (
    DEADLINE_SECONDS,
    InspectionFailed,
    copy_isolated,
)
from services.documents.inspection.whole import cut_to_content
from tests.support.bombs import OFFICE_BOMBS
from tests.support.hostile_files import HostileFiles
from tests.support.inputs import docx_method, dxf_pipe, office, xlsx_pressure_loss
from tests.unit.documents.isolated import end_servers, verdict

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not as_pdf.can_convert("docx"), reason="LibreOffice is missing"),
]
FILES = int(os.environ.get("HOSTILE_OFFICE", "2"))


@pytest.fixture(autouse=True)
def _servers() -> Iterator[None]:
    yield
    end_servers()


def pdf_of(content: bytes, format: str) -> bytes:
    """Convert to PDF. The result is empty if a limit was exceeded."""
    with tempfile.TemporaryFile() as file, tempfile.TemporaryFile() as pdf:
        file.write(content)
        file.flush()
        copy_isolated({"pdf_of": format}, file, pdf, as_pdf.MAX_BYTES)
        cut_to_content(pdf)
        return pdf.read()


def words(pdf: bytes) -> str:
    return " ".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf)).pages)


def test_document_and_spreadsheet_convert_with_norwegian_locale() -> None:
    method, loss = pdf_of(docx_method(), "docx"), pdf_of(xlsx_pressure_loss(), "xlsx")
    assert "Ledningen legges frostfritt" in words(method)
    assert "/StructTreeRoot" in PdfReader(io.BytesIO(method)).trailer["/Root"]
    assert "1,3" in words(loss), "worked out, with a comma"


def test_drawing_with_large_coordinates_fits_one_page() -> None:
    (page,) = PdfReader(io.BytesIO(pdf_of(dxf_pipe(), "dxf"))).pages
    assert (round(page.mediabox.width), round(page.mediabox.height)) == (2441, 1249)
    drawn = page.get_contents()
    assert drawn is not None
    assert b"28.35 28.35 m 2412.28 1220.31 l" in drawn.get_data()


@pytest.mark.parametrize(
    "entity",
    [
        "LINE\n8\nVA\n10\n0\n20\n0\n11\n9\n21\n9",
        "LINE\n8\n0\n420\n16777215\n10\n0\n20\n0\n11\n9\n21\n9",
        "LINE\n8\n0\n67\n1\n10\n0\n20\n0\n11\n9\n21\n9",
        "SOLID\n8\nVA\n10\n0\n20\n0\n11\n9\n21\n0\n12\n0\n22\n9\n13\n0\n23\n9",
    ],
    ids=["undefined layer", "white line", "paper space only", "fill on an undefined layer"],
)
def test_a_drawing_is_not_white_on_white(entity: str) -> None:
    dxf = f"0\nSECTION\n2\nENTITIES\n0\n{entity}\n0\nENDSEC\n0\nEOF\n".encode()
    about = page_pictures.draw(io.BytesIO(pdf_of(dxf, "dxf")), "pdf", 1, ["page"])
    assert json.loads(about.partition(b"\n")[0])["is_blank"] is False


def test_external_links_are_not_followed(tmp_path: Path) -> None:
    """A picture or section can link to a local file or to a host on the internal network."""
    secret = tmp_path / "secret.txt"
    secret.write_text("hemmelig")
    with socket.create_server(("127.0.0.1", 0)) as beside:
        beside.settimeout(0.1)
        address = f"http://127.0.0.1:{beside.getsockname()[1]}/bilde.png"
        pdf = pdf_of(
            office.odt(
                "Notat",
                body=f'<text:p><draw:frame draw:name="b"><draw:image xlink:href="{address}"/>'
                '</draw:frame></text:p><text:section text:name="s">'
                f'<text:section-source xlink:href="{secret.as_uri()}"/></text:section>',
            ),
            "odt",
        )
        with pytest.raises(TimeoutError):
            beside.accept()
    assert words(pdf).strip() == "Notat"


@pytest.mark.timeout(120 + 10 * FILES)
def test_hostile_office_files_end_within_their_limits(capsys, monkeypatch, tmp_path) -> None:
    """`HOSTILE_OFFICE` sets the count. Ten or more include the decompression bombs."""
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    originals = {"a.docx": docx_method(), "a.xlsx": xlsx_pressure_loss(), "a.odt": office.odt("x")}
    hostile = HostileFiles(originals, Random("20261224"))
    files = [hostile.next() for _ in range(FILES)]
    if len(OFFICE_BOMBS) <= FILES:
        files[: len(OFFICE_BOMBS)] = [(name, make()) for name, make in OFFICE_BOMBS.items()]
    output, longest = Counter[str](), 0.0
    for name, content in files:
        began = clock.monotonic()
        try:
            output["shown" if pdf_of(content, name.rpartition(".")[2]) else "not shown"] += 1
        except InspectionFailed:
            output["given up"] += 1
        longest = max(longest, clock.monotonic() - began)
    with capsys.disabled():
        print(f"\nmeasured: {FILES} hostile Office files: {dict(output)}, longest {longest:.0f} s")  # noqa: T201 - a measurement

    assert output.total() == FILES
    assert longest < DEADLINE_SECONDS + 5
    assert pdf_of(docx_method(), "docx")
    assert not list(tmp_path.glob("office-*")), "nothing stays behind"
    assert verdict("a.docx", docx_method()) == "accepted"
    assert isolation.idle.qsize() == 1

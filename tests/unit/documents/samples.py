"""Small valid files of each format, and files disguised as another format."""

from __future__ import annotations

import io
import struct
import zipfile
from functools import lru_cache

from PIL import Image
from pypdf import PdfReader, PdfWriter

from tests.support import surveys
from tests.support.inputs import (
    docx_method,
    edit_locked,
    exe_named_pdf,
    jpeg_trench_photo,
    office,
    oversized,
    pdf_fdv_separator,
    png_sketch,
    xlsx_pressure_loss,
)

SOSI = ".HODE\n..TEGNSETT ISO8859-1\n..OMRÅDE\n.PUNKT 1:\n..OBJTYPE Kum\n.SLUTT\n".encode("latin-1")
KOF = (
    b" 00 Eksempelveien   13032023   1 22 1000 11111 \n 05 K1       8001  6700000.000  300000.000\n"
)
GMI, GEOJSON = surveys.gmi().encode(), surveys.geojson().encode()
DXF = b"  0\nSECTION\n  2\nHEADER\n  0\nENDSEC\n  0\nEOF\n"
DWG = b"AC1032\x00\x00\x00\x00\x00\x00" + bytes(512)
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
"""The signature of embedded OLE objects and of legacy Office files."""
HTML = b"<!DOCTYPE html><html><body><script>alert(1)</script></body></html>"


def _box(name: bytes, content: bytes) -> bytes:
    return struct.pack(">I", len(content) + 8) + name + content


def heic(*sizes: tuple[int, int]) -> bytes:
    """Build HEIC headers for pictures of these sizes, without valid image data."""
    ispe = [_box(b"ispe", struct.pack(">III", 0, *size)) for size in sizes or [(4032, 3024)]]
    meta = _box(b"meta", bytes(4) + _box(b"iprp", _box(b"ipco", b"".join(ispe))))
    return _box(b"ftyp", b"heic\x00\x00\x00\x00mif1heic") + meta + _box(b"mdat", bytes(64))


def mp4() -> bytes:
    """Build an MP4 container without frames."""
    return _box(b"ftyp", b"isom\x00\x00\x02\x00isomiso2mp41") + _box(b"mdat", bytes(128))


def picture(format: str, width: int = 64, height: int = 48) -> bytes:
    """Build a grey image."""
    out = io.BytesIO()
    Image.new("L", (width, height), 128).save(out, format)
    return out.getvalue()


@lru_cache(maxsize=1)
def locked_pdf() -> bytes:
    """Build a password-protected PDF."""
    writer = PdfWriter(clone_from=PdfReader(io.BytesIO(oversized(2048))))
    writer.encrypt("hemmelig", algorithm="AES-128")
    out = io.BytesIO()
    writer.write(out)
    return out.getvalue()


def archive() -> bytes:
    """Build a ZIP archive."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as packed:
        packed.writestr("innhold.txt", "x")
    return out.getvalue()


def with_object(content: bytes) -> bytes:
    """Build a DOCX with `content` as an embedded object."""
    return office.docx("Se vedlegget.", beside={"word/embeddings/oleObject1.bin": content})


def _listed_with(at: int, output: bytes) -> bytes:
    """Build a DOCX whose first central directory entry has `output` at offset `at`."""
    content = bytearray(office.docx("x"))
    start = content.index(b"PK\x01\x02") + at
    content[start : start + len(output)] = output
    return bytes(content)


def _wide(text: str) -> bytes:
    """Encode as UTF-16LE, like names in an OLE object."""
    return text.encode("utf-16-le")


GOOD: dict[str, bytes] = {
    "metode.docx": docx_method(),
    "metode med regneark.docx": with_object(xlsx_pressure_loss()),
    "trykktap.xlsx": xlsx_pressure_loss(),
    "notat.odt": office.odt("Notat"),
    "kummer.ods": office.ods("K1", "K2"),
    "plan.pdf": pdf_fdv_separator(),
    "PLAN.PDF": oversized(4096),
    "foto.jpg": jpeg_trench_photo(),
    "foto.jpeg": picture("JPEG"),
    "skisse.png": png_sketch(),
    "kart.tif": picture("TIFF"),
    "foto.heic": heic(),
    "svar.eml": b"X-Spam: no\r\nContent-Type: text/html\r\n\r\n<html><body>Hei\0</body></html>",
    "tegning.dwg": DWG,
    "tegning.dxf": DXF,
    "innmåling.sos": SOSI,
    "innmåling.kof": KOF,
    "innmåling.gmi": GMI,
    "innmåling.geojson": GEOJSON,
    "rør.mp4": mp4(),
    "rør mp4v.mp4": mp4().replace(b"isom", b"mp4v"),
    "IMG_0001.MOV": mp4().replace(b"isom", b"qt  "),
    "serie.heic": heic().replace(b"ftypheic", b"ftypmsf1"),
    "metadata sist.heic": heic()[:24] + _box(b"mdat", bytes(100_000)) + heic()[24:],
    "datablad.pdf": edit_locked(pdf_fdv_separator()),
    "innmåling.gml": b'<?xml version="1.0"?><!-- FME --><a:F xmlns:a="http://www.opengis.net/gml"/>',
    "innmåling.xml": '<?xml version="1.0"?>\r\n<LandXML version="1.2"/>'.encode("utf-16"),
}

TYPE_CONFUSION: dict[str, tuple[str, bytes, str]] = {
    "a program named pdf": ("a.pdf", exe_named_pdf(), "type_mismatch"),
    "a web page named eml": ("a.eml", HTML, "type_mismatch"),
    "a web page named jpg": ("a.jpg", HTML, "type_mismatch"),
    "an archive named pdf": ("a.pdf", archive(), "type_mismatch"),
    "a picture named pdf": ("a.pdf", picture("PNG"), "type_mismatch"),
    "a PDF named jpg": ("a.jpg", oversized(2048), "type_mismatch"),
    "a png named jpg": ("a.jpg", picture("PNG"), "type_mismatch"),
    "a PDF behind a GIF": ("a.pdf", b"GIF89a" + oversized(2048), "type_mismatch"),
    "a PDF behind a line": ("a.pdf", b"\n" + oversized(2048), "unreadable"),
    "a program behind a PDF's head": ("a.pdf", b"%PDF-1.7\n" + exe_named_pdf(), "unreadable"),
    "a web page behind a PDF's head": ("a.pdf", b"%PDF-1.7\n" + HTML * 9, "unreadable"),
    "a PDF with an archive behind it": (
        "a.pdf",
        oversized(2048) + bytes(4096) + archive(),
        "unreadable",
    ),
    "half a PDF": ("a.pdf", pdf_fdv_separator()[:9000], "unreadable"),
    "a locked PDF": ("a.pdf", locked_pdf(), "encrypted"),
    "a locked PDF, the name spelled in hex": (
        "a.pdf",
        locked_pdf().replace(b"/Encrypt ", b"/#45ncr#79pt "),
        "encrypted",
    ),
    "half a photo": ("a.jpg", jpeg_trench_photo()[:40_000], "unreadable"),
    "half a png": ("a.png", png_sketch()[:9000], "unreadable"),
    "a HEIC without size": ("a.heic", heic().replace(b"ispe", b"free"), "unreadable"),
    "too large a HEIC": ("a.heic", heic((20_000, 20_000)), "too_large_image"),
    "too large a HEIC with a thumbnail": (
        "a.heic",
        heic((20_000, 20_000), (320, 240)),
        "too_large_image",
    ),
    "a sheet named docx": ("a.docx", xlsx_pressure_loss(), "type_mismatch"),
    "an archive named xlsx": ("a.xlsx", archive(), "type_mismatch"),
    "half a docx": ("a.docx", docx_method()[:300], "unreadable"),
    "an old document named docx": ("a.docx", OLE + bytes(4096), "type_mismatch"),
    "a locked docx": ("a.docx", OLE + bytes(4096) + _wide("EncryptedPackage"), "encrypted"),
    "a docx with a locked part": ("a.docx", _listed_with(8, b"\x01"), "encrypted"),
    "a docx that unpacks to over 500 MiB": (
        "a.docx",
        _listed_with(24, struct.pack("<I", 500 * 1024 * 1024)),
        "too_complex",
    ),
    "a sheet three documents deep": (
        "a.docx",
        with_object(with_object(with_object(xlsx_pressure_loss()))),
        "too_complex",
    ),
    "a locked odt": (
        "a.odt",
        office.odt("x", beside={"META-INF/manifest.xml": "<manifest:encryption-data/>"}),
        "encrypted",
    ),
    "a docx with macros": (
        "a.docx",
        office.docx("x", beside={"word/vbaProject.bin": OLE}),
        "has_programs",
    ),
    "an odt with macros": (
        "a.odt",
        office.odt("x", beside={"Basic/Standard/script-lb.xml": ""}),
        "has_programs",
    ),
    "a program in a docx": ("a.docx", with_object(exe_named_pdf()), "has_programs"),
    "a file dragged into a docx": (
        "a.docx",
        with_object(OLE + bytes(512) + _wide("Ole10Native")),
        "has_programs",
    ),
    "macros in a sheet in a docx": (
        "a.docx",
        with_object(office.xlsx([["x"]], beside={"xl/vbaProject.bin": OLE})),
        "has_programs",
    ),
    "a web page named SOSI": ("a.sos", HTML, "type_mismatch"),
    "a web page named GMI": ("a.gmi", b"\xef\xbb\xbf  " + HTML, "type_mismatch"),
    "a script named GMI": ("a.gmi", b"#!/bin/sh\necho hei\n", "type_mismatch"),
    "a program named GMI": ("a.gmi", exe_named_pdf(), "type_mismatch"),
    "prose named KOF": ("a.kof", b"Dette er ikke KOF.\n", "type_mismatch"),
    "prose named GeoJSON": ("a.geojson", b"Dette er ikke JSON.\n", "type_mismatch"),
    "prose named SOSI": ("a.sos", b"Dette er ikke SOSI.\n", "type_mismatch"),
    "a web page named GML": (
        "a.gml",
        b'<html xmlns="http://www.opengis.net/gml">',
        "type_mismatch",
    ),
    "other XML named LandXML": ("a.xml", b"<invoice><LandXML/></invoice>", "type_mismatch"),
    "a web page named mov": ("a.mov", HTML, "type_mismatch"),
    "a HEIC named mp4": ("a.mp4", heic(), "type_mismatch"),
    "a film named heic": ("a.heic", mp4(), "type_mismatch"),
    "prose named DXF": ("a.dxf", b"0\nSEKSJON\n", "type_mismatch"),
    "another drawing's head": ("a.dwg", b"AD1032" + bytes(512), "type_mismatch"),
    "a name without extension": ("situasjonsplan", oversized(2048), "type_not_allowed"),
    "an extension nobody takes": ("a.exe", exe_named_pdf(), "type_not_allowed"),
}
"""Disguised files: description -> file name, content and expected rejection reason."""

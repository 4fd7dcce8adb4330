"""Resource-exhaustion test files: cheap to upload, expensive to open."""

from __future__ import annotations

import io
import re
import struct
import zipfile
import zlib
from collections.abc import Callable

from PIL import Image

from tests.support.inputs import office

_SCAN = re.compile(rb"\xff\xda.*?(?=\xff[\x01-\xcf\xd8-\xfe])", re.DOTALL)
"""A JPEG scan, up to the next marker. Escaped bytes in the image data are not markers."""


def jpeg_of_scans(scans: int, width: int = 8900) -> bytes:
    """Build a progressive JPEG that repeats its last scan; each repeat is decoded in full."""
    out = io.BytesIO()
    Image.new("L", (width, width), 128).save(out, "JPEG", progressive=True)
    whole = out.getvalue()
    last = list(_SCAN.finditer(whole))[-1]
    repeated = last.group() * (scans - len(_SCAN.findall(whole)))
    return whole[: last.end()] + repeated + whole[last.end() :]


def jpeg_of_segments(segments: int = 7_000_000) -> bytes:
    """Build a JPEG with many empty four-byte comment segments before the image."""
    out = io.BytesIO()
    Image.new("L", (8, 8)).save(out, "JPEG")
    whole = out.getvalue()
    return whole[:2] + b"\xff\xfe\x00\x02" * segments + whole[2:]


def tiff_of_entries(entries: int = 5_000_000) -> bytes:
    """Build a BigTIFF whose directory has many entries of an invalid type."""
    directory = struct.pack("<Q", entries) + struct.pack("<HHQQ", 700, 99, 1, 8) * entries
    return b"II+\x00" + struct.pack("<HHQ", 8, 0, 16) + directory + bytes(8)


def png_of_chunks(chunks: int = 2_000_000) -> bytes:
    """Build a PNG with many empty chunks before the image."""
    out = io.BytesIO()
    Image.new("L", (8, 8)).save(out, "PNG")
    whole = out.getvalue()
    empty = struct.pack(">I", 0) + b"abCd" + struct.pack(">I", zlib.crc32(b"abCd"))
    return whole[:33] + empty * chunks + whole[33:]


def _entities() -> bytes:
    """Build a DOCX with nested XML entities (the "billion laughs" attack)."""
    ten = [f"&e{n};" * 10 for n in range(9)]
    named = "".join(f'<!ENTITY e{n} "{text}">' for n, text in enumerate(ten, 1))
    document = office.docx("&e9;")
    with zipfile.ZipFile(io.BytesIO(document)) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    declared = f'<!DOCTYPE d [<!ENTITY e0 "ord">{named}]>'.encode()
    return office.packed({**parts, "word/document.xml": declared + parts["word/document.xml"]})


def _long_text() -> bytes:
    """A document of ten thousand pages."""
    page = '<w:p><w:r><w:t>Side</w:t></w:r><w:r><w:br w:type="page"/></w:r></w:p>'
    return office.docx(body=page * 10_000)


def _endless_formula() -> bytes:
    """Build a spreadsheet in which many cells multiply whole columns."""
    formula = "=SUMPRODUCT((A1:A1000000=ROW())*(B1:B1000000=A1:A1000000)*(C1:C1000000=0))"
    return office.xlsx([[formula] * 10] * 200)


def _unpacking() -> bytes:
    """Build a zip bomb: one megabyte that expands to a gigabyte."""
    return office.docx(beside={"word/document.xml": bytes(1024**3)})


def _deep() -> bytes:
    """Build a document with 5,000 nested tables."""
    opened, closed = "<w:tbl><w:tr><w:tc>", "<w:p/></w:tc></w:tr></w:tbl>"
    return office.docx(body=opened * 5_000 + closed * 5_000)


OFFICE_BOMBS: dict[str, Callable[[], bytes]] = {
    "entities.docx": _entities,
    "long.docx": _long_text,
    "formula.xlsx": _endless_formula,
    "unpacking.docx": _unpacking,
    "deep.docx": _deep,
}
"""Builders of small Office files that are expensive to render, by file name."""

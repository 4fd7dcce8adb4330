"""Merging of several files into one PDF. Runs in the sandboxed process."""

from __future__ import annotations

import io
import os
from collections.abc import Iterable
from dataclasses import dataclass
from typing import BinaryIO, Literal, cast

import pikepdf
import pypdfium2
from PIL import Image

from services.documents.inspection.banner import add_banner
from services.documents.inspection.structure import Structure

LONGEST_SIDE = 842
"""The longest side, in points, of a page made from an image. Equal to the height of A4."""
QUALITY = 85


@dataclass(frozen=True)
class Part:
    """A byte range of the input file that holds either a whole PDF or one page's image."""

    format: Literal["pdf", "webp"]
    start: int
    length: int
    title: str = ""
    """The document's title."""
    mark: str = ""
    """A notice to print above each page."""


def count(file: BinaryIO, parts: Iterable[Part]) -> list[int]:
    """Return the page count of each byte range (`Part`) of the input, or 0 for an unreadable
    PDF.
    """
    return [_pages(file, part) for part in parts]


def _pages(file: BinaryIO, part: Part) -> int:
    if part.format == "webp":
        return 1
    try:
        return len(_open(file, part).pages)
    except pikepdf.PdfError, pypdfium2.PdfiumError:
        return 0


def _open(file: BinaryIO, part: Part) -> pikepdf.Pdf:
    try:
        return pikepdf.open(cast(BinaryIO, _Window(file, part)))
    except pikepdf.QpdfRuntimeError:
        # qpdf opens /dev/urandom to check an AES-256 password, which this process cannot.
        decrypted = io.BytesIO()
        document = pypdfium2.PdfDocument(_Window(file, part).read())
        document.save(decrypted, flags=pypdfium2.raw.FPDF_REMOVE_SECURITY)
        return pikepdf.open(decrypted)


def bind(file: BinaryIO, parts: Iterable[Part], out: BinaryIO) -> None:
    """Write the pages of all input files, in order, as one tagged PDF. Parser errors propagate."""
    whole = pikepdf.new()
    structure = Structure(whole)
    for part in parts:
        begun = len(whole.pages)
        if part.format == "pdf":
            source = _open(file, part)
            for page in source.pages:
                whole.pages.append(page)
            structure.add(source, list(whole.pages)[begun:], part.title)
        else:
            structure.describe(_add_preview(whole, _Window(file, part).read()), part.title)
        if part.mark:
            for page in whole.pages[begun:]:
                add_banner(whole, page, part.mark)
    structure.finish()
    whole.save(out)


def _add_preview(whole: pikepdf.Pdf, content: bytes) -> pikepdf.Page:
    picture = Image.open(io.BytesIO(content), formats=["WEBP"]).convert("RGB")
    scale = LONGEST_SIDE / max(picture.size)
    return add_picture(whole, picture, picture.width * scale, picture.height * scale)


def add_picture(
    whole: pikepdf.Pdf, picture: Image.Image, width: float, height: float
) -> pikepdf.Page:
    """Append a page of the given size in points, filled by an RGB image."""
    jpeg = io.BytesIO()
    picture.save(jpeg, "JPEG", quality=QUALITY)
    page = whole.add_blank_page(page_size=(width, height))
    image = pikepdf.Stream(
        whole,
        jpeg.getvalue(),
        Type=pikepdf.Name.XObject,
        Subtype=pikepdf.Name.Image,
        Width=picture.width,
        Height=picture.height,
        ColorSpace=pikepdf.Name.DeviceRGB,
        BitsPerComponent=8,
        Filter=pikepdf.Name.DCTDecode,
    )
    page.obj.Resources = pikepdf.Dictionary(XObject=pikepdf.Dictionary(Picture=image))
    page.contents_add(f"{width:.2f} 0 0 {height:.2f} 0 0 cm /Picture Do".encode())
    return page


class _Window(io.RawIOBase):
    """A read-only file object over one byte range of the input file."""

    def __init__(self, file: BinaryIO, part: Part) -> None:
        self._file, self._part, self._at = file, part, 0

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        """See io.IOBase."""
        begins = {os.SEEK_SET: 0, os.SEEK_CUR: self._at, os.SEEK_END: self._part.length}
        self._at = begins[whence] + offset
        return self._at

    def tell(self) -> int:
        """See io.IOBase."""
        return self._at

    def readinto(self, buffer: memoryview) -> int:  # type: ignore[override]  # any buffer
        """Fill the buffer without reading past the end of this object's byte range."""
        room = min(memoryview(buffer).nbytes, max(0, self._part.length - self._at))
        self._file.seek(self._part.start + self._at)
        content = self._file.read(room)
        memoryview(buffer).cast("B")[: len(content)] = content
        self._at += len(content)
        return len(content)

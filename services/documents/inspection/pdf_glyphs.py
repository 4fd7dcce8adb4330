"""Reading a PDF's characters with their positions. Runs in the sandboxed process."""

from __future__ import annotations

import ctypes
import io
import sys
from functools import cached_property, lru_cache
from math import atan2, cos, degrees, prod, radians, sin
from typing import BinaryIO

import pikepdf
import pypdfium2
from pypdfium2 import raw

from services.documents.inspection.text_layout import SPACE, Glyph

MAX_SKEW = 3
"""Degrees by which the recognised lines of a scan may differ from a right angle."""
SCAN_PIXELS, STAMP_LETTERS = 100_000, 300
"""A page with so large a picture and so little text is a scan with a stamp or footer."""


class GlyphReader:
    """Reads the text that pages show, in form fields and comments too, without changing them."""

    def __init__(self, file: BinaryIO, document: pypdfium2.PdfDocument) -> None:
        self._file, self._document = file, document
        self.pages_without_text: list[int] = []
        """The numbers of the pages read so far that are empty, scanned or in undecodable fonts."""
        self.pages_with_pictures: list[int] = []
        """The numbers of the other pages that have pictures, which may show text."""

    def read(self, number: int) -> list[Glyph]:
        """Return the glyphs of a page, counted from 1. Parser errors propagate."""
        page = self._document[number - 1]
        glyphs, letters = _glyphs(page, number)
        pixels = sum(
            prod(each.get_px_size()) for each in page.get_objects([raw.FPDF_PAGEOBJ_IMAGE])
        )
        if letters <= sum(each is not SPACE for each in glyphs) / 2 or (
            letters < STAMP_LETTERS and pixels >= SCAN_PIXELS
        ):
            self.pages_without_text.append(number)
        elif pixels:
            self.pages_with_pictures.append(number)
        if raw.FPDFPage_GetAnnotCount(page):
            glyphs += [SPACE, *self._read_annotations(number)]
        page.close()
        return glyphs

    def _read_annotations(self, number: int) -> list[Glyph]:
        page = self._annotations[number - 1]
        page.render(1 / max(*page.get_size(), 1))  # generates the missing appearances
        if not raw.FPDFPage_Flatten(page, raw.FLAT_NORMALDISPLAY):
            raise pypdfium2.PdfiumError("the page cannot be flattened")
        page.close()
        return _glyphs(self._annotations[number - 1], number)[0]

    @cached_property
    def _annotations(self) -> pypdfium2.PdfDocument:
        """A copy with only the annotations.

        PDFium reads their text only after flattening, which loses inherited sizes and fonts.
        """
        file = self._file
        if raw.FPDF_GetSecurityHandlerRevision(self._document) >= 0:
            # qpdf cannot decrypt in the sandbox.
            self._document.save(file := io.BytesIO(), flags=raw.FPDF_REMOVE_SECURITY)
        file.seek(0)
        with pikepdf.open(file) as pdf:
            for page in pdf.pages:
                page.Contents, page.Resources = pdf.make_stream(b""), pikepdf.Dictionary()
                for annotation in page.obj.get("/Annots") or ():
                    if isinstance(annotation, pikepdf.Dictionary):
                        _keep_upright(pdf, annotation, int(page.obj.get("/Rotate", 0)))
            pdf.save(copy := io.BytesIO(), fix_metadata_version=False)
        document = pypdfium2.PdfDocument(copy)
        if len(document) != len(self._document):
            raise ValueError("the page tree is ambiguous")
        document.init_forms()
        return document


def _keep_upright(pdf: pikepdf.Pdf, annotation: pikepdf.Dictionary, rotation: int) -> None:
    """Apply the NoRotate flag, which PDFium follows in rendering but not in flattening."""
    shown = pikepdf.Annotation(annotation)
    if not (rotation and shown.flags & raw.FPDF_ANNOT_FLAG_NOROTATE):
        return
    look = shown.get_appearance_stream(pikepdf.Name.N)
    if isinstance(look, pikepdf.Stream):
        turn = pikepdf.Matrix().rotated(rotation)
        corner = pikepdf.Matrix().translated(shown.rect.llx, shown.rect.ury)
        annotation.Rect = (corner.inverse() @ turn @ corner).transform(shown.rect).as_array()
        matrix = pikepdf.Matrix(look.Matrix) if "/Matrix" in look else pikepdf.Matrix()
        turned = pdf.make_stream(b"/Look Do", Subtype=pikepdf.Name.Form, Matrix=turn.as_array())
        turned.BBox = matrix.transform(pikepdf.Rectangle(pikepdf.Array(look.BBox))).as_array()
        turned.Resources = pikepdf.Dictionary(XObject={"/Look": look})
        annotation.AP = pikepdf.Dictionary(N=turned)


def _glyphs(page: pypdfium2.PdfPage, number: int) -> tuple[list[Glyph], int]:
    """Return the glyphs, and how many of them could be decoded."""
    rotation = page.get_rotation()
    page.set_rotation(0)  # PDFium's text order depends on it
    text = page.get_textpage()
    page.set_rotation(rotation)
    glyphs, letters = [], 0
    for index in range(text.count_chars()):
        code = raw.FPDFText_GetUnicode(text.raw, index)
        character = chr(code) if code <= sys.maxunicode else " "
        glyphs.append(SPACE if character.isspace() else _glyph(text, index, character, number))
        is_legible = character.isprintable() and not character.isspace()
        letters += is_legible and not raw.FPDFText_HasUnicodeMapError(text.raw, index)
    text.close()
    return glyphs, letters


def _glyph(text: pypdfium2.PdfTextPage, index: int, character: str, page: int) -> Glyph:
    x, y, matrix = ctypes.c_double(), ctypes.c_double(), raw.FS_MATRIX()
    raw.FPDFText_GetCharOrigin(text.raw, index, x, y)
    raw.FPDFText_GetMatrix(text.raw, index, matrix)
    angle, dx, dy = _direction(matrix.a, matrix.b)
    left, bottom, right, top = text.get_charbox(index, loose=True)
    ink = text.get_charbox(index)  # can exceed the font's box
    box = min(left, ink[0]), min(bottom, ink[1]), max(right, ink[2]), max(top, ink[3])
    start = x.value * dx + y.value * dy
    end = (left + right) * dx + (bottom + top) * dy - start  # the start, mirrored in the centre
    height = abs((right - left) * dy) + abs((top - bottom) * dx)
    return Glyph(character, page, box, angle, start, end, x.value * dy - y.value * dx, height)


@lru_cache(maxsize=256)
def _direction(x: float, y: float) -> tuple[int, float, float]:
    """Return a vector's angle in whole degrees, with its cosine and sine."""
    angle = round(degrees(atan2(y, x)))
    if abs(angle - (square := 90 * round(angle / 90))) <= MAX_SKEW:
        angle = square
    return angle % 360, cos(radians(angle)), sin(radians(angle))

"""Redaction of a PDF. Runs in the sandboxed process.

The result is a new file of page images, blacked out before they are encoded. Nothing else is copied
from the original: no text, metadata, attachments, hidden layers or earlier revisions.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any, BinaryIO

import pikepdf
import pypdfium2
from PIL import Image, ImageDraw

from services.documents.inspection.binding import add_picture
from services.documents.inspection.search_text import SearchText
from services.documents.inspection.structure import Structure

PIXELS_PER_POINT = 150 / 72
MAX_SIDE = 4800
MARGIN = 2
"""Pixels added around a blacked-out character, for its antialiased edge."""
Box = tuple[float, float, float, float]


def redact(
    file: BinaryIO,
    out: BinaryIO,
    *,
    phrases: Sequence[str],
    areas: Sequence[Mapping[str, Any]],
    description: str,
    max_pages: int,
) -> None:
    """Write a JSON line with the page count and each phrase's number of matches, then the PDF.

    `description` is each page's alternative text. Parser errors propagate.
    """
    source = pypdfium2.PdfDocument(file)
    if len(source) > max_pages:
        raise ValueError("too many pages")
    source.init_forms()
    wanted, matches = [SearchText(phrase) for phrase in phrases], [0] * len(phrases)
    result = pikepdf.new()
    structure = Structure(result)
    for index in range(len(source)):
        page = _flattened(source, index)
        scale = min(PIXELS_PER_POINT, MAX_SIDE / max(*page.get_size(), 1))
        bitmap = page.render(scale, draw_annots=False, may_draw_forms=False, rev_byteorder=True)
        picture, text = bitmap.to_pil().convert("RGB"), _PageText(page, bitmap)
        boxes = [_in_pixels(area, picture) for area in areas if area["page"] == index + 1]
        for number, phrase in enumerate(wanted):
            found = list(text.find(phrase))
            matches[number] += len(found)
            boxes += [box for match in found for box in match]
        _black_out(picture, boxes)
        structure.describe(add_picture(result, picture, *page.get_size()), description)
    structure.finish()
    out.write(json.dumps({"pages": len(source), "matches": matches}).encode() + b"\n")
    result.save(out)


def _flattened(source: pypdfium2.PdfDocument, index: int) -> pypdfium2.PdfPage:
    """Load a page with its form fields and comments as page content, so that they are searched."""
    page = source[index]
    if not pypdfium2.raw.FPDFPage_Flatten(page, pypdfium2.raw.FLAT_NORMALDISPLAY):
        raise pypdfium2.PdfiumError("the page cannot be flattened")
    page.close()
    return source[index]


class _PageText:
    """A page's text, and where each of its characters is in the rendered image."""

    def __init__(self, page: pypdfium2.PdfPage, bitmap: pypdfium2.PdfBitmap) -> None:
        self._characters, self._position = page.get_textpage(), bitmap.get_posconv(page)
        codes = (
            pypdfium2.raw.FPDFText_GetUnicode(self._characters, index)
            for index in range(self._characters.count_chars())
        )
        self._text = SearchText(chr(code) if code <= sys.maxunicode else " " for code in codes)

    def find(self, phrase: SearchText) -> Iterator[list[Box]]:
        """Yield the boxes that cover each match."""
        for indexes in self._text.find(phrase):
            yield _joined([self._box(index) for index in indexes])

    def _box(self, index: int) -> Box:
        """Return the union of the font's box and the glyph's own, which can exceed it."""
        boxes = (self._characters.get_charbox(index, loose=loose) for loose in (True, False))
        corners = [self._position.to_bitmap(*xy) for box in boxes for xy in (box[:2], box[2:])]
        xs, ys = zip(*corners, strict=True)
        return min(xs) - MARGIN, min(ys) - MARGIN, max(xs) + MARGIN, max(ys) + MARGIN


def _joined(boxes: list[Box]) -> list[Box]:
    """Merge neighbours into one box, as gaps and an uneven edge would hint at the words."""
    runs = boxes[:1]
    for previous, box in pairwise(boxes):
        if _longest_side(_union(previous, box)) <= 3 * _longest_side(previous):
            runs[-1] = _union(runs[-1], box)
        else:
            runs.append(box)
    return runs


def _union(a: Box, b: Box) -> Box:
    return min(a[0], b[0]), min(a[1], b[1]), max(a[2], b[2]), max(a[3], b[3])


def _longest_side(box: Box) -> float:
    return max(box[2] - box[0], box[3] - box[1])


def _in_pixels(area: Mapping[str, Any], picture: Image.Image) -> Box:
    left, right = sorted(area[side] * picture.width for side in ("left", "right"))
    top, bottom = sorted(area[side] * picture.height for side in ("top", "bottom"))
    return left, top, right, bottom


def _black_out(picture: Image.Image, boxes: Sequence[Box]) -> None:
    canvas = ImageDraw.Draw(picture)
    for box in boxes:
        canvas.rectangle(box, fill="black")

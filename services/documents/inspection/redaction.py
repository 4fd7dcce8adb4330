"""Redaction of a PDF. Runs in the sandboxed process.

The result is a new file of page images, blacked out before they are encoded. Nothing else is copied
from the original: no text, metadata, attachments, hidden layers or earlier revisions.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import chain, groupby, islice, pairwise
from typing import Any, BinaryIO

import pikepdf
import pypdfium2
from PIL import Image, ImageDraw

from services.documents.inspection.binding import add_picture
from services.documents.inspection.near_matches import find_near_matches
from services.documents.inspection.page_pictures import render_page
from services.documents.inspection.pdf_glyphs import GlyphReader
from services.documents.inspection.search_text import SearchText
from services.documents.inspection.structure import Structure
from services.documents.inspection.text_layout import SPACE, Box, Glyph, PageLayout

PIXELS_PER_POINT = 150 / 72
MAX_SIDE = 4800
MARGIN = 2
"""Pixels added around a blacked-out character, for its antialiased edge."""
STEPS = 100_000
"""The resolution of an area, per side of the page."""
MAX_CONTEXT = 400
MAX_NEAR_MATCHES = 200


def redact(
    file: BinaryIO,
    out: BinaryIO,
    *,
    phrases: Sequence[str],
    areas: Sequence[Mapping[str, Any]],
    description: str,
    max_pages: int,
    list_matches: int = 0,
) -> None:
    """Write a JSON line that says what was found, then the PDF.

    With `list_matches`, the line describes up to that many matches, and no PDF follows.
    `description` is each page's alternative text. Parser errors propagate.
    """
    source = pypdfium2.PdfDocument(file)
    if len(source) > max_pages:
        raise ValueError("too many pages")
    source.init_forms()
    reader = GlyphReader(file, source)
    near: dict[tuple[int, str], list[int]] = defaultdict(list)
    found = list(_search(source, reader, phrases, near)) if phrases or list_matches else []
    counts = Counter(match["phrase"] for match in found)
    header = {
        "pages": len(source),
        "matches": [counts[index] for index in range(len(phrases))],
        "listed": found[:list_matches],
        "near": [
            {"phrase": index, "text": text[:MAX_CONTEXT], "pages": pages}
            for (index, text), pages in islice(near.items(), MAX_NEAR_MATCHES)
        ],
        "pages_without_text": reader.pages_without_text,
        "pages_with_pictures": reader.pages_with_pictures,
    }
    out.write(json.dumps(header).encode() + b"\n")
    if not list_matches:
        matched = [area for match in found for area in match["areas"]]
        _copy(source, [*areas, *matched], description).save(out)


def _copy(
    source: pypdfium2.PdfDocument, areas: Sequence[Mapping[str, Any]], description: str
) -> pikepdf.Pdf:
    result = pikepdf.new()
    structure = Structure(result)
    for number, page in enumerate(source, 1):
        picture = render_page(page, _scale(page)).convert("RGB")
        _black_out(picture, [_in_pixels(area, picture) for area in areas if area["page"] == number])
        structure.describe(add_picture(result, picture, *page.get_size()), description)
        page.close()
    structure.finish()
    return result


def _scale(page: pypdfium2.PdfPage) -> float:
    return float(min(PIXELS_PER_POINT, MAX_SIDE / max(*page.get_size(), 1)))


def _search(
    source: pypdfium2.PdfDocument,
    reader: GlyphReader,
    phrases: Sequence[str],
    near: Mapping[tuple[int, str], list[int]],
) -> Iterator[dict[str, Any]]:
    """Yield each visible match, and add each near match's pages to `near`.

    Only two pages' text is in memory at a time.
    """
    wanted, removed = [SearchText.of_phrase(phrase) for phrase in phrases], set[Glyph]()
    load = lru_cache(maxsize=2)(source.get_page)
    layouts = (PageLayout(reader.read(index + 1)) for index in range(len(source)))
    for layout, following in pairwise(
        chain((each for each in layouts if each.lines), [PageLayout([])])
    ):
        for index, phrase in enumerate(wanted):
            for match in layout.find(phrase, following):
                removed.update(match.glyphs)
                areas = [
                    {"page": number, **sides}
                    for number, glyphs in groupby(match.glyphs, lambda glyph: glyph.page)
                    for box in _joined(glyphs)
                    if (sides := _as_shown(box, load(number - 1)))
                ]
                if areas:
                    context = "".join(filter(str.isprintable, match.context))[:MAX_CONTEXT]
                    yield {"phrase": index, "context": " ".join(context.split()), "areas": areas}
        for each in find_near_matches(layout.in_file_order.glyphs, phrases, removed):
            near[each].append(layout.lines[0].page)


def _joined(glyphs: Iterable[Glyph]) -> list[Box]:
    """Merge neighbours into one box, as gaps and an uneven edge would hint at the words."""
    boxes: list[Box] = []
    for previous, glyph in pairwise(chain([SPACE], glyphs)):
        if boxes and previous.adjoins(glyph):
            boxes[-1] = _union(boxes[-1], glyph.box)
        else:
            boxes.append(glyph.box)
    return boxes


def _union(a: Box, b: Box) -> Box:
    return min(a[0], b[0]), min(a[1], b[1]), max(a[2], b[2]), max(a[3], b[3])


def _as_shown(box: Box, page: pypdfium2.PdfPage) -> dict[str, float] | None:
    """Return a box with its margin in fractions of the displayed page, or None if it is outside."""
    margin, view = MARGIN / _scale(page), pypdfium2.PdfPosConv(page, (0, 0, STEPS, STEPS, 0))
    corners = (
        view.to_bitmap(box[0] - margin, box[1] - margin),
        view.to_bitmap(box[2] + margin, box[3] + margin),
    )
    (left, right), (top, bottom) = (
        sorted(min(1, max(0, each / STEPS)) for each in axis) for axis in zip(*corners, strict=True)
    )
    if left == right or top == bottom:
        return None
    return {"left": left, "top": top, "right": right, "bottom": bottom}


def _in_pixels(area: Mapping[str, Any], picture: Image.Image) -> Box:
    left, right = sorted(area[side] * picture.width for side in ("left", "right"))
    top, bottom = sorted(area[side] * picture.height for side in ("top", "bottom"))
    return left, top, right, bottom


def _black_out(picture: Image.Image, boxes: Sequence[Box]) -> None:
    canvas = ImageDraw.Draw(picture)
    for box in boxes:
        canvas.rectangle(box, fill="black")

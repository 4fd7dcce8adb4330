"""A page of a stranger's file as pictures or as text; in the process that can be thrown away.

Every picture is painted anew: it carries what is seen of the page, and neither the place where a
photo was taken nor anything else that was written into the file.
"""

from __future__ import annotations

import codecs
import io
import json
from collections.abc import Sequence
from dataclasses import dataclass
from math import sqrt
from typing import BinaryIO, cast

import pi_heif
import pypdfium2
from PIL import ExifTags, Image, ImageOps, ImageStat

from services.documents.inspection import heif

LONGEST_SIDE = {"small": 192, "page": 1600, "large": 4800}
"""Pixels; the largest shows a drawing in A1 at 145 dots an inch."""
MOST_BYTES = 3 * 1024 * 1024
MOST_LETTERS = 100_000
QUALITY = 80
LEAST_CONTRAST = 0.5
"""Standard deviation of grey levels below which a page is blank; one short word gives more."""
_WHITE_IS_ZERO = 0
_OPENED = {"jpeg": "JPEG", "png": "PNG", "tiff": "TIFF"}


@dataclass(frozen=True)
class Painted:
    """A page as a picture, and what it is a page of."""

    picture: Image.Image
    pages: int
    width: float
    height: float


def load() -> None:
    """The readers' own readers, which a process that can open nothing could not load."""
    pi_heif.options.THUMBNAILS, pi_heif.options.DECODE_THREADS = False, 1
    Image.new("RGB", (1, 1)).save(io.BytesIO(), "WEBP")
    codecs.lookup("utf-16-le")


def draw(file: BinaryIO, format: str, page: int, sizes: Sequence[str]) -> bytes:
    """A line of JSON that says what follows, then a WebP picture for each size, or the text.

    Raises IndexError when there is no such page, and what the readers raise.
    """
    if "text" in sizes:
        return _read(file, format, page)
    longest = max(LONGEST_SIDE[size] for size in sizes)
    painted = (_paint_pdf if format == "pdf" else _paint_image)(file, format, page, longest)
    seen = _on_white(painted.picture)
    pictures = [_packed(seen, LONGEST_SIDE[size]) for size in sizes]
    is_blank = max(ImageStat.Stat(seen).stddev) < LEAST_CONTRAST
    return _answer(painted.pages, painted.width, painted.height, pictures, is_blank=is_blank)


def _answer(
    pages: int, width: float, height: float, parts: list[bytes], *, is_blank: bool = False
) -> bytes:
    about = {
        "pages": pages,
        "width": max(1, round(width)),
        "height": max(1, round(height)),
        "lengths": [len(each) for each in parts],
        "is_blank": is_blank,
    }
    return b"\n".join([json.dumps(about).encode(), b"".join(parts)])


def _read(file: BinaryIO, format: str, number: int) -> bytes:
    """The words of a PDF's page, in the order they stand in the file; a picture has none."""
    if format != "pdf":
        opened, pages = _open_image(file, format, number)
        return _answer(pages, opened.width, opened.height, [b"\n"])
    document = pypdfium2.PdfDocument(file)
    page = document[number - 1]
    words = page.get_textpage().get_text_range()[:MOST_LETTERS].replace("\r\n", "\n")
    width, height = page.get_size()
    return _answer(len(document), width, height, [f"{words}\n".encode("utf-8", "replace")])


def _paint_pdf(file: BinaryIO, _format: str, number: int, longest: int) -> Painted:
    document = pypdfium2.PdfDocument(file)
    document.init_forms()
    page = document[number - 1]
    width, height = page.get_size()
    bitmap = page.render(scale=longest / max(width, height, 1), rev_byteorder=True)
    return Painted(bitmap.to_pil(), len(document), width, height)


def _paint_image(file: BinaryIO, format: str, number: int, longest: int) -> Painted:
    """Scaled down, and rotated as the camera recorded."""
    opened, pages = _open_image(file, format, number)
    width, height = opened.size
    opened.draft("RGB", (longest, longest))
    opened.load()  # which rotates a TIFF, and clears its orientation
    orientation = opened.getexif().get(ExifTags.Base.Orientation, 1)
    if format == "heic" and not heif.has_rotation(file):
        orientation = opened.info.get("original_orientation") or 1
    picture = _with_8_bits(opened)
    picture.thumbnail((longest, longest), reducing_gap=2.0)
    picture.getexif()[ExifTags.Base.Orientation] = orientation
    upright = ImageOps.exif_transpose(picture)
    if (upright.width > upright.height) != (width > height):
        width, height = height, width
    return Painted(upright, pages, width, height)


def _with_8_bits(picture: Image.Image) -> Image.Image:
    """Pillow clips deeper grey to white, and drops thin lines when it scales 1-bit or palettes."""
    if picture.mode in ("1", "P"):
        return picture.convert("L" if picture.mode == "1" else "RGBA")
    if not picture.mode.startswith(("I", "F")):
        return picture
    deep = picture if picture.mode in ("I;16", "F") else picture.convert("I")
    brightest = cast(float, deep.getextrema()[1]) or 1
    grey = deep.point(lambda value: value * (255 / brightest)).convert("L")
    photometric = picture.getexif().get(ExifTags.Base.PhotometricInterpretation)
    return ImageOps.invert(grey) if photometric == _WHITE_IS_ZERO else grey


def _open_image(file: BinaryIO, format: str, number: int) -> tuple[Image.Image, int]:
    """At the page of that number, and how many there are. Raises IndexError past the last."""
    opened: Image.Image
    if format == "heic":  # Pillow's plugin fails to scale a file that has several pictures
        opened = pi_heif.open_heif(file).to_pillow()
    else:
        opened = Image.open(io.BytesIO(file.read()), formats=[_OPENED[format]])
    pages = getattr(opened, "n_frames", 1) if format == "tiff" else 1
    if number > pages:
        raise IndexError(number)
    if number > 1:
        opened.seek(number - 1)
    return opened, pages


def _on_white(picture: Image.Image) -> Image.Image:
    seen = picture.convert("RGBA")
    page = Image.new("RGB", seen.size, "white")
    page.paste(seen, mask=seen.getchannel("A"))
    return page


def _packed(picture: Image.Image, longest: int) -> bytes:
    """WebP of at most `MOST_BYTES`; never enlarged."""
    page = picture.copy()
    page.thumbnail((longest, longest))
    while True:
        out = io.BytesIO()
        page.save(out, "WEBP", quality=QUALITY, method=0)
        if out.tell() <= MOST_BYTES:
            return out.getvalue()
        side = round(max(page.size) * sqrt(MOST_BYTES / out.tell()) * 0.9)
        page.thumbnail((side, side))

"""Rendering of an untrusted file's page as images or text. Runs in the sandboxed process.

Every image is re-encoded from pixels, so it carries no GPS position or other metadata.
"""

from __future__ import annotations

import codecs
import io
import json
from collections.abc import Sequence
from dataclasses import dataclass
from math import sqrt
from typing import BinaryIO, cast

import pypdfium2
from PIL import ExifTags, Image, ImageOps, ImageStat

from services.documents.inspection import heif, libheif

LONGEST_SIDE = {"small": 192, "page": 1600, "large": 4800}
"""The longest side of each preview size in pixels. `large` shows an A1 drawing at 145 dpi."""
MAX_BYTES = 3 * 1024 * 1024
MAX_CHARACTERS = 100_000
QUALITY = 80
MIN_CONTRAST = 0.5
"""Standard deviation of grey levels below which a page is blank; one short word gives more."""
_WHITE_IS_ZERO = 0
_OPENED = {"jpeg": "JPEG", "png": "PNG", "tiff": "TIFF"}


@dataclass(frozen=True)
class RenderedPage:
    """A rendered page, with its original dimensions and the document's page count."""

    picture: Image.Image
    pages: int
    width: float
    height: float


def load() -> None:
    """Preload the image plugins and codecs that the sandboxed process could not load."""
    libheif.library()
    Image.new("RGB", (1, 1)).save(io.BytesIO(), "WEBP")
    codecs.lookup("utf-16-le")


def draw(file: BinaryIO, format: str, page: int, sizes: Sequence[str]) -> bytes:
    """Render a page as a JSON header line followed by one WebP image per size, or by its text.

    Raises IndexError if the page does not exist. Parser errors propagate.
    """
    if "text" in sizes:
        return _extract_text(file, format, page)
    longest = max(LONGEST_SIDE[size] for size in sizes)
    painted = (_render_pdf if format == "pdf" else _render_image)(file, format, page, longest)
    seen = _on_white(painted.picture)
    pictures = [_encode_webp(seen, LONGEST_SIDE[size]) for size in sizes]
    is_blank = max(ImageStat.Stat(seen).stddev) < MIN_CONTRAST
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


def _extract_text(file: BinaryIO, format: str, number: int) -> bytes:
    """Extract a PDF page's text in content order. An image yields no text."""
    if format != "pdf":
        opened, pages = _open_image(file, format, number)
        return _answer(pages, opened.width, opened.height, [b"\n"])
    document = pypdfium2.PdfDocument(file)
    page = document[number - 1]
    words = page.get_textpage().get_text_range()[:MAX_CHARACTERS].replace("\r\n", "\n")
    width, height = page.get_size()
    return _answer(len(document), width, height, [f"{words}\n".encode("utf-8", "replace")])


def render_page(page: pypdfium2.PdfPage, scale: float) -> Image.Image:
    """Render a PDF page. A redacted copy uses this too, so that it shows what the preview shows."""
    return cast(Image.Image, page.render(scale=scale, rev_byteorder=True).to_pil())


def _render_pdf(file: BinaryIO, _format: str, number: int, longest: int) -> RenderedPage:
    document = pypdfium2.PdfDocument(file)
    document.init_forms()
    page = document[number - 1]
    width, height = page.get_size()
    picture = render_page(page, longest / max(width, height, 1))
    return RenderedPage(picture, len(document), width, height)


def _render_image(file: BinaryIO, format: str, number: int, longest: int) -> RenderedPage:
    """Render an image's page, scaled down and rotated according to its orientation metadata."""
    opened, pages = _open_image(file, format, number)
    width, height = opened.size
    opened.draft("RGB", (longest, longest))
    opened.load()  # loading rotates a TIFF and clears its orientation tag
    orientation = opened.getexif().get(ExifTags.Base.Orientation, 1)
    picture = _with_8_bits(opened)
    picture.thumbnail((longest, longest), reducing_gap=2.0)
    picture.getexif()[ExifTags.Base.Orientation] = orientation
    upright = ImageOps.exif_transpose(picture)
    if (upright.width > upright.height) != (width > height):
        width, height = height, width
    return RenderedPage(upright, pages, width, height)


def _with_8_bits(picture: Image.Image) -> Image.Image:
    """Convert to 8 bits per channel.

    Pillow clips deeper grey to white, and drops thin lines when it scales 1-bit or palette images.
    """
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
    """Open an image at the given page and return it with the page count. Raises IndexError."""
    if format == "heic":
        opened = _open_heic(file)
    else:
        opened = Image.open(io.BytesIO(file.read()), formats=[_OPENED[format]])
    pages = getattr(opened, "n_frames", 1) if format == "tiff" else 1
    if number > pages:
        raise IndexError(number)
    if number > 1:
        opened.seek(number - 1)
    return opened, pages


def _open_heic(file: BinaryIO) -> Image.Image:
    """Decode the picture. It has EXIF data only if the orientation there is still to be applied."""
    picture, exif = libheif.decode(heif.without_extra_references(file))
    if exif and not heif.has_rotation(file):
        picture.info["exif"] = exif
    return picture


def _on_white(picture: Image.Image) -> Image.Image:
    seen = picture.convert("RGBA")
    page = Image.new("RGB", seen.size, "white")
    page.paste(seen, mask=seen.getchannel("A"))
    return page


def _encode_webp(picture: Image.Image, longest: int) -> bytes:
    """Encode the image as WebP of at most `MAX_BYTES`, never enlarging it."""
    page = picture.copy()
    page.thumbnail((longest, longest))
    while True:
        out = io.BytesIO()
        page.save(out, "WEBP", quality=QUALITY, method=0)
        if out.tell() <= MAX_BYTES:
            return out.getvalue()
        side = round(max(page.size) * sqrt(MAX_BYTES / out.tell()) * 0.9)
        page.thumbnail((side, side))

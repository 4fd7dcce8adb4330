"""An image opens, is whole, and is not so large that showing it would hurt."""

from __future__ import annotations

import struct

from PIL import Image

from services.documents.inspection import heif
from services.documents.inspection.jpeg import MAX_SCANS, scans
from services.documents.inspection.subject import Rejected, Subject

MAX_PIXELS = 80_000_000
MAX_GREY_PIXELS = 160_000_000
"""For one byte per pixel: an A0 scan at 300 dpi has 140 million."""
_OPENED = {"jpeg": "JPEG", "png": "PNG", "tiff": "TIFF"}
_SMALLEST = (64, 64)
Image.MAX_IMAGE_PIXELS = None  # measured here, before anything is decoded


def image(subject: Subject) -> None:
    """Rejects as `too_large_image` above the pixel limits, as `too_complex` a JPEG with too many
    scans, and as `unreadable` a broken file.

    HEIC is only measured, not decoded.
    """
    if subject.format == "heic":
        pixels = heif.largest_picture(subject.file)
        if pixels == 0:
            raise Rejected("unreadable")
        _ensure_small(pixels, MAX_PIXELS)
    elif subject.format in _OPENED:
        if subject.format == "jpeg" and scans(subject.file) > MAX_SCANS:
            raise Rejected("too_complex")
        _open(subject, _OPENED[subject.format])


def _open(subject: Subject, format: str) -> None:
    subject.file.seek(0)
    try:
        with Image.open(subject.file, formats=[format]) as opened:
            is_grey = opened.format != "JPEG" and opened.mode in ("1", "L")
            _ensure_small(opened.width * opened.height, MAX_GREY_PIXELS if is_grey else MAX_PIXELS)
            _read(opened)
    except (OSError, SyntaxError, ValueError, EOFError, struct.error):
        raise Rejected("unreadable") from None


def _read(opened: Image.Image) -> None:
    """A JPEG is decoded at an eighth of its size, where a missing end shows; PNG by its sums."""
    if opened.format == "JPEG":
        opened.draft("RGB", _SMALLEST)
        opened.load()
    else:
        opened.verify()


def _ensure_small(pixels: int, most: int) -> None:
    if pixels > most:
        raise Rejected("too_large_image")

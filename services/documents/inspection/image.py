"""Inspection step: an image must be readable, complete and within the pixel limits."""

from __future__ import annotations

import struct

from PIL import Image

from services.documents.inspection import heif
from services.documents.inspection.jpeg import MAX_SCANS, count_scans
from services.documents.inspection.subject import Rejected, Subject

MAX_PIXELS = 80_000_000
MAX_GREY_PIXELS = 160_000_000
"""The pixel limit for greyscale images (one byte per pixel).

An A0 scan at 300 dpi has 140 million.
"""
_OPENED = {"jpeg": "JPEG", "png": "PNG", "tiff": "TIFF"}
_SMALLEST = (64, 64)
Image.MAX_IMAGE_PIXELS = None  # this module checks the size itself before decoding


def image(subject: Subject) -> None:
    """Reject an image that is `too_large_image`, `too_complex` (too many JPEG scans) or
    `unreadable`.

    HEIC is only measured, not decoded.
    """
    if subject.format == "heic":
        pixels = heif.largest_picture(subject.file)
        if pixels == 0:
            raise Rejected("unreadable")
        _ensure_small(pixels, MAX_PIXELS)
    elif subject.format in _OPENED:
        if subject.format == "jpeg" and count_scans(subject.file) > MAX_SCANS:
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
    """Detect truncation: decode a JPEG at one-eighth size, or verify a PNG's checksums."""
    if opened.format == "JPEG":
        opened.draft("RGB", _SMALLEST)
        opened.load()
    else:
        opened.verify()


def _ensure_small(pixels: int, most: int) -> None:
    if pixels > most:
        raise Rejected("too_large_image")

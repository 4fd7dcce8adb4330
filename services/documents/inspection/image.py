"""Inspection step: an image must be readable, complete and within the pixel limits."""

from __future__ import annotations

import re
import struct
from typing import BinaryIO

from PIL import Image

from services.documents.inspection import heif
from services.documents.inspection.subject import Rejected, Subject

MAX_SCANS = 32
"""The maximum scans in a JPEG.

Encoders write ten and optimisers about twenty, but 300 kB can hold thousands, which would keep any
viewer busy for minutes.
"""
_MARKER = re.compile(rb"\xff[\x01-\xcf\xd8-\xfe]")
"""A segment marker (ITU-T T.81, B.1.1). Stuffed zeros and restart markers are image data."""
_END, _SCAN = b"\xff\xd9", b"\xff\xda"
_MARKER_BYTES = 2
"""The size of a marker in bytes, which its segment's length field excludes."""
MAX_PIXELS = 80_000_000
MAX_GREY_PIXELS = 160_000_000
"""The pixel limit for greyscale images (one byte per pixel).

An A0 scan at 300 dpi has 140 million.
"""
_OPENED = {"jpeg": "JPEG", "png": "PNG", "tiff": "TIFF"}
_SMALLEST = (64, 64)
Image.MAX_IMAGE_PIXELS = None  # this module checks the size itself before decoding


def count_scans(file: BinaryIO) -> int:
    """Count a JPEG's scans, stopping at `MAX_SCANS + 1`.

    Data after the end marker is ignored, because phones append video there.
    """
    file.seek(0)
    whole = file.read()
    found, at = 0, _MARKER_BYTES
    while found <= MAX_SCANS and (marker := _MARKER.search(whole, at)):
        if marker.group() == _END:
            break
        found += marker.group() == _SCAN
        at = marker.end() + int.from_bytes(whole[marker.end() : marker.end() + 2], "big")
    return found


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
    except OSError, SyntaxError, ValueError, EOFError, struct.error:
        raise Rejected("unreadable") from None


def _read(opened: Image.Image) -> None:
    """Detect truncation: decode a JPEG at one-eighth size, or verify a PNG's checksums."""
    if opened.format == "JPEG":
        opened.draft("RGB", _SMALLEST)
        opened.load()
    else:
        opened.verify()


def _ensure_small(pixels: int, limit: int) -> None:
    if pixels > limit:
        raise Rejected("too_large_image")

"""Read the boxes of a HEIF file (ISO/IEC 23008-12) that describe its pictures, without decoding."""

from __future__ import annotations

import struct
from typing import BinaryIO

MAX_BOXES = 1000
MAX_METADATA_BYTES = 4 * 1024 * 1024


def largest_picture(file: BinaryIO) -> int:
    """Return the pixel count of the largest `ispe` box, or 0 if there is none."""
    boxes = _metadata(file).split(b"ispe")[1:]
    sizes = (struct.unpack_from(">II", box, 4) for box in boxes if len(box) >= 12)
    return max((width * height for width, height in sizes), default=0)


def has_rotation(file: BinaryIO) -> bool:
    """Return whether the file has a rotation (`irot`) or mirror (`imir`) box, which libheif
    applies.

    Some apps record the orientation only in EXIF.
    """
    metadata = _metadata(file)
    return b"\x09irot" in metadata or b"\x09imir" in metadata


def _metadata(file: BinaryIO) -> bytes:
    """Return the `meta` box, which some cameras write after the picture data."""
    at = 0
    for _ in range(MAX_BOXES):
        file.seek(at)
        size, name, long_size = struct.unpack(">I4sQ", file.read(16).ljust(16, b"\0"))
        size = long_size if size == 1 else size
        if name == b"meta":
            file.seek(at)
            return file.read(min(size or MAX_METADATA_BYTES, MAX_METADATA_BYTES))
        if not 8 <= size < 2**32:
            break
        at += size
    return b""

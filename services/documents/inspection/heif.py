"""Read the boxes of a HEIF file (ISO/IEC 23008-12) that describe its pictures, without decoding."""

from __future__ import annotations

import io
import struct
from collections.abc import Iterator
from typing import BinaryIO

MAX_BOXES = 1000
MAX_METADATA_BYTES = 4 * 1024 * 1024
_VERSION_BYTES = 4
"""The version and flags with which the content of a full box begins."""
_COUNT_BYTES = 2
_OPTIONAL_REFERENCES = (b"thmb", b"auxl", b"cdsc")
"""The types of reference from a thumbnail, an auxiliary picture and metadata."""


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


def without_extra_references(file: BinaryIO) -> bytes:
    """Return the file with only the references that its primary picture needs.

    Since iOS 18, thumbnails, depth maps and metadata also refer to an HDR version of the picture.
    libheif before 1.18, as in Debian 12, refuses such a file. It ignores a renamed reference.
    """
    meta, end = _find_metadata(file)
    boxes = {name: (body, stop) for name, body, stop in _boxes(file, meta + _VERSION_BYTES, end)}
    file.seek(0)
    content = bytearray(file.read())
    if not {b"pitm", b"iref"} <= boxes.keys():
        return bytes(content)
    (pitm, pitm_end), (iref, iref_end) = boxes[b"pitm"], boxes[b"iref"]
    primary = int.from_bytes(content[pitm + _VERSION_BYTES : pitm_end])
    width = 4 if content[iref] else 2
    shown, optional = {primary}, {}
    for name, body, stop in _boxes(file, iref + _VERSION_BYTES, iref_end):
        places = body, *range(body + width + _COUNT_BYTES, stop, width)
        source, *targets = (int.from_bytes(content[at : at + width]) for at in places)
        if name == b"dimg" and source == primary:  # its tiles or layers
            shown.update(targets)
        elif name in _OPTIONAL_REFERENCES:
            optional[body] = targets
    for body, targets in optional.items():
        if len(targets) != 1 or targets[0] not in shown:
            content[body - 4 : body] = b"free"
    return bytes(content)


def _metadata(file: BinaryIO) -> bytes:
    start, end = _find_metadata(file)
    file.seek(start)
    return file.read(min(end - start, MAX_METADATA_BYTES))


def _find_metadata(file: BinaryIO) -> tuple[int, int]:
    """Return the extent of the `meta` box, which some cameras write after the picture data."""
    boxes = _boxes(file, 0, file.seek(0, io.SEEK_END))
    return next(((body, end) for name, body, end in boxes if name == b"meta"), (0, 0))


def _boxes(file: BinaryIO, at: int, end: int) -> Iterator[tuple[bytes, int, int]]:
    """Yield the name of each box in this range, and where its content starts and ends."""
    for _ in range(MAX_BOXES):
        file.seek(at)
        size, name, long_size = struct.unpack(">I4sQ", file.read(16).ljust(16, b"\0"))
        header, size = (16, long_size) if size == 1 else (8, size or end - at)
        if not header <= min(size, end - at):
            return
        yield name, at + header, min(at + size, end)
        at = min(at + size, end)

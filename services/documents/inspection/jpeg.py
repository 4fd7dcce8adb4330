"""Counting of JPEG scans. Each scan of a progressive JPEG is a pass over the whole image."""

from __future__ import annotations

import re
from typing import BinaryIO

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

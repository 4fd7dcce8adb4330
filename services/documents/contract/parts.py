"""Part sizes and object store keys for multipart uploads."""

from __future__ import annotations

PART_SIZE = 8 * 1024 * 1024
"""The size in bytes of every upload part but the last."""

MOST_PHOTO_BYTES = 15 * 1024 * 1024
"""The size limit of an incident photo, enough for the best phone cameras.

The browser script sends much smaller files.
"""


def part_count(size: int, part_size: int = PART_SIZE) -> int:
    """Return the number of upload parts for a file of `size` bytes."""
    return -(-size // part_size)


def size_of_part(number: int, size: int, part_size: int = PART_SIZE) -> int:
    """Return the size in bytes of a part, numbered from 1. Raises ValueError if out of range."""
    if not 1 <= number <= part_count(size, part_size):
        raise ValueError("no such part")
    return min(part_size, size - (number - 1) * part_size)


def part_key(upload_id: str, number: int) -> str:
    """Return the object store key of a part, numbered from 1.

    The gateway writes the part and the documents service reads it.
    """
    return f"uploads/{upload_id}/{number}"

"""The end marker with which a sandboxed process shows that its output is complete."""

from __future__ import annotations

from typing import BinaryIO

END_MARKER = b"whole"


def cut_to_content(file: BinaryIO) -> int:
    """Strip the end marker from a reply file, rewind it and return its size.

    Return 0 if the marker is missing, which means that the output is incomplete.
    """
    size = max(0, file.tell() - len(END_MARKER))
    file.seek(size)
    is_whole = file.read() == END_MARKER
    file.truncate(size)
    file.seek(0)
    return size if is_whole else 0

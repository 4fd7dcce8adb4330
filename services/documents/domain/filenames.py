"""Sanitisation of user-supplied file names."""

from __future__ import annotations

import re
import unicodedata

MAX_LENGTH = 150
"""The maximum name length in characters, including the extension.

Chosen with file systems' 255-byte limit in mind.
"""
NAMELESS = "fil"
_RESERVED = re.compile(r'[<>:"|?*]')
_SPACES = re.compile(r"\s+")


def clean(filename: str) -> str:
    """Return the path's last component in NFC, without control or text direction characters.

    Letters such as æ, ø and å and the extension are preserved. The result is never empty, has no
    leading dot and is at most `MAX_LENGTH` long.
    """
    last = re.split(r"[/\\]", filename)[-1]
    spaced = "".join(" " if c.isspace() else c for c in last)
    visible = "".join(c for c in spaced if not unicodedata.category(c).startswith("C"))
    composed = unicodedata.normalize("NFC", visible)
    safe = _RESERVED.sub("_", _SPACES.sub(" ", composed)).strip(" .")
    stem, dot, extension = safe.rpartition(".")
    if not dot:
        return safe[:MAX_LENGTH].strip() or NAMELESS
    extension = extension[:20].strip()
    stem = stem[: MAX_LENGTH - 1 - len(extension)].strip(" .")
    return f"{stem or NAMELESS}.{extension}"


def stem(filename: str) -> str:
    """Return the file name without its extension, for use as a title."""
    return filename.rpartition(".")[0] or filename

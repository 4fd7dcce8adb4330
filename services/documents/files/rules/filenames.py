"""Sanitisation of user-supplied file names."""

from __future__ import annotations

import re
import unicodedata

MAX_LENGTH = 150
"""The maximum name length in characters, including the extension."""
MAX_BYTES = 255
"""The maximum name length in UTF-8, as most file systems limit it."""
NAMELESS = "fil"
_RESERVED = re.compile(r'[<>:"|?*]')
_SPACES = re.compile(r"\s+")


def clean(filename: str) -> str:
    """Return the path's last component in NFC, without control or text direction characters.

    Letters such as æ, ø and å and the extension are preserved. The result is never empty, has no
    leading dot and is within `MAX_LENGTH` and `MAX_BYTES`.
    """
    last = re.split(r"[/\\]", filename)[-1]
    spaced = "".join(" " if c.isspace() else c for c in last)
    visible = "".join(c for c in spaced if not unicodedata.category(c).startswith("C"))
    composed = unicodedata.normalize("NFC", visible)
    safe = _RESERVED.sub("_", _SPACES.sub(" ", composed)).strip(" .")
    stem, dot, extension = safe.rpartition(".")
    if not dot:
        return _shortened(safe).strip() or NAMELESS
    extension = extension[:20].strip()
    stem = _shortened(stem, f".{extension}").strip(" .")
    return f"{stem or NAMELESS}.{extension}"


def _shortened(text: str, suffix: str = "") -> str:
    """Cut `text` so that it fits both limits together with `suffix`."""
    encoded = text[: MAX_LENGTH - len(suffix)].encode()
    return encoded[: MAX_BYTES - len(suffix.encode())].decode(errors="ignore")


def stem(filename: str) -> str:
    """Return the file name without its extension, for use as a title."""
    return filename.rpartition(".")[0] or filename

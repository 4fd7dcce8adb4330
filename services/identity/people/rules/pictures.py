"""Identification of uploaded public images by their magic bytes."""

from __future__ import annotations

import base64
import binascii
import hashlib

MAGIC_BYTES = {b"\x89PNG\r\n\x1a\n": "image/png", b"\xff\xd8\xff": "image/jpeg"}
WEBP = (b"RIFF", b"WEBP")


def media_type_of(picture: str) -> str | None:
    """Return the media type of a base64-encoded PNG, JPEG or WebP image, otherwise None."""
    try:
        content = base64.b64decode(picture, validate=True)
    except binascii.Error, ValueError:
        return None
    if (content[:4], content[8:12]) == WEBP:
        return "image/webp"
    return next((kind for begins, kind in MAGIC_BYTES.items() if content.startswith(begins)), None)


def name_of(picture: str | None) -> str:
    """Return a name derived from the image's content hash, or an empty string for no image."""
    return hashlib.sha256(picture.encode()).hexdigest()[:20] if picture else ""

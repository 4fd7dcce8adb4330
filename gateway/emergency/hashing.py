"""Keyed hashes (HMAC) for identifiers and secrets that only the gateway can compute."""

from __future__ import annotations

import hashlib
import hmac

from services.chassis.settings import settings


def keyed_hash(purpose: str, value: str, digits: int) -> str:
    """Return the first `digits` hex digits of the HMAC of a purpose and a value."""
    message = f"{purpose}\0{value}".encode()
    return hmac.new(settings().hash_key.encode(), message, hashlib.sha256).hexdigest()[:digits]

"""Keyed hashes for stored secrets, so that a leaked table alone cannot be brute-forced."""

import hashlib
import hmac

from services.chassis.settings import settings


def keyed_hash(purpose: str, value: str) -> str:
    """Return the hex HMAC-SHA-256 of a value under the process's key, bound to `purpose`."""
    return hmac.new(
        settings().hash_key.encode(), f"{purpose}\0{value}".encode(), hashlib.sha256
    ).hexdigest()


def same(one: str, other: str) -> bool:
    """Compare two strings in constant time."""
    return hmac.compare_digest(one, other)

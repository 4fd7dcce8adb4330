"""Signed webhook URLs for Vonage calls.

Vonage signs the request body but not the URL, so the URL carries our own HMAC. This prevents a key
press from one call from being replayed against another.
"""

from __future__ import annotations

import hashlib
import hmac
from urllib.parse import urlencode

PATH = "/hooks/vonage/voice/"


def call_address(home: str, step: str, secret: str, **about: object) -> str:
    """Return the signed webhook URL for a step of a call. Empty parameters are omitted."""
    query = urlencode({name: value for name, value in about.items() if value})
    return f"{home}{PATH}{step}?{query}&proof={_proof(step, query, secret)}"


def is_ours(step: str, query: str, secret: str) -> bool:
    """Return whether a webhook query string has a valid signature for this step."""
    about, _, proof = query.rpartition("&proof=")
    return hmac.compare_digest(proof.encode(), _proof(step, about, secret).encode())


def _proof(step: str, query: str, secret: str) -> str:
    payload = f"{step}?{query}".encode()
    return hmac.new(secret.encode(), payload, hashlib.sha256).hexdigest()[:32]

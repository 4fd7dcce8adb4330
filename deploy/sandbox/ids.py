"""Identifiers in Twilio's SID format."""

import secrets


def new_sid(prefix: str) -> str:
    """Return 32 random hex digits after a prefix: `SM` (SMS), `CA` (call) or `EM` (email)."""
    return prefix + secrets.token_hex(16)

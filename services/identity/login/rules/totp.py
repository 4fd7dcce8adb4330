"""TOTP codes for authenticator apps (RFC 6238): 160-bit key, 30 seconds, six digits, SHA-1."""

from __future__ import annotations

import hmac
from datetime import datetime

import pyotp

STEP_SECONDS = 30
KEY_CHARACTERS = 32
"""Length of a 160-bit TOTP key in base32."""
STEPS_BACK = 1


def new_key() -> str:
    """Generate a random TOTP key in base32."""
    return pyotp.random_base32(KEY_CHARACTERS)


def provisioning_uri(key: str, *, account: str, issuer: str) -> str:
    """Return the `otpauth:` URI for the setup QR code."""
    return pyotp.TOTP(key).provisioning_uri(name=account, issuer_name=issuer)


def step_at(at: datetime) -> int:
    """Return the number of the 30-second TOTP time step that contains `at`."""
    return int(at.timestamp()) // STEP_SECONDS


def step_of(key: str, code: str, at: datetime) -> int | None:
    """Return the current or previous time step if the TOTP code matches it, otherwise None."""
    typed = "".join(code.split()).encode()
    app, now = pyotp.TOTP(key), step_at(at)
    found = None
    for step in range(now, now - STEPS_BACK - 1, -1):
        if hmac.compare_digest(app.generate_otp(step).encode(), typed) and found is None:
            found = step
    return found

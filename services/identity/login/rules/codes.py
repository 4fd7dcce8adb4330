"""Generation and normalisation of SMS codes (NIST SP 800-63B, ASVS 6.6) and recovery codes."""

from __future__ import annotations

import secrets
from datetime import timedelta

DIGITS = 6
LIFETIME = timedelta(minutes=5)
MAX_CHECKS = 5
RECOVERY_CODES = 10
"""Number of recovery codes per set. Each has 80 bits and no look-alike characters."""
LENGTH = 16
GROUP = 4
ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz"
"""Crockford's base 32: no i, l, o or u."""
MISREAD = str.maketrans("ilo", "110")


def new_code() -> str:
    """Generate a uniformly random six-digit code, with leading zeros."""
    return f"{secrets.randbelow(10**DIGITS):0{DIGITS}d}"


def normalise_code(code: str) -> str:
    """Normalise a typed code by removing whitespace."""
    return "".join(code.split())


def bound(bound_to: str, code: str) -> str:
    """Return the string to hash for a one-time code, which makes it valid for one attempt only."""
    return f"{bound_to}:{code}"


def new_recovery_code() -> str:
    """Generate a recovery code of 16 base-32 characters, such as `k3mp-x7rt-...`."""
    drawn = "".join(secrets.choice(ALPHABET) for _ in range(LENGTH))
    return "-".join(drawn[at : at + GROUP] for at in range(0, LENGTH, GROUP))


def normalise_recovery_code(code: str) -> str:
    """Normalise the case, separators and look-alikes (i, l, o) of a typed recovery code."""
    return "".join(c for c in code.lower() if c.isalnum()).translate(MISREAD)

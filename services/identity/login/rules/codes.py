"""One-time codes by SMS (NIST SP 800-63B, ASVS 6.6), and recovery codes kept on paper."""

from __future__ import annotations

import secrets
from datetime import timedelta

DIGITS = 6
LIFETIME = timedelta(minutes=5)
MOST_CHECKS = 5
RECOVERY_CODES = 10
"""So many at once, 80 bits each, without letters and digits that look alike."""
LENGTH = 16
GROUP = 4
ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz"
"""Crockford's base 32: no i, l, o or u."""
MISREAD = str.maketrans("ilo", "110")


def new_code() -> str:
    """Six digits, each equally likely, leading noughts included."""
    return f"{secrets.randbelow(10**DIGITS):0{DIGITS}d}"


def code_as_typed(code: str) -> str:
    """The code as people type it: spaces do not matter."""
    return "".join(code.split())


def bound(bound_to: str, code: str) -> str:
    """What is hashed: a code is worth nothing at another attempt."""
    return f"{bound_to}:{code}"


def new_recovery_code() -> str:
    """`k3mp-x7rt-...`: four groups of four from 32 characters."""
    drawn = "".join(secrets.choice(ALPHABET) for _ in range(LENGTH))
    return "-".join(drawn[at : at + GROUP] for at in range(0, LENGTH, GROUP))


def recovery_code_as_typed(code: str) -> str:
    """The code as people type it: case, spaces and dashes do not matter, nor 1 for l or 0 for o."""
    return "".join(c for c in code.lower() if c.isalnum()).translate(MISREAD)

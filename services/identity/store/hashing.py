"""Password hashing with Argon2id (OWASP: m=46 MiB, t=1, p=1), off the event loop, two at a time."""

from __future__ import annotations

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from services.chassis import ids
from services.chassis.offload import outside

_HASHER = PasswordHasher(memory_cost=47104, time_cost=1, parallelism=1)
_DUMMY_HASH = _HASHER.hash(ids.secret())
"""Dummy hash that is verified when there is no account, so that timing is the same."""


def hash_password(password: str) -> str:
    """Hash a password in PHC format. Raises Busy if the hashing queue is full."""
    return outside(_HASHER.hash, password)


def matches(stored: str | None, password: str) -> bool:
    """Return whether the password matches the hash, taking the same time if there is none.

    Raises Busy.
    """
    right = outside(_verify, stored or _DUMMY_HASH, password)
    return right and stored is not None


def _verify(stored: str, password: str) -> bool:
    try:
        return _HASHER.verify(stored, password)
    except VerificationError, InvalidHashError:
        return False

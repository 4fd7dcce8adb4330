"""Short incident and problem report references that can be read out on the phone."""

from __future__ import annotations

import hashlib
import re
import secrets

ALPHABET = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
"""The characters of a reference. Omits 0, O, 1, I, L and U, which are easily confused."""
LENGTH = 6
TEST = "test"
"""The placeholder reference of a test call."""
NOTICE = "notice"
"""The placeholder reference of a call about a public notice that awaits release."""
REFERENCE = re.compile(rf"[AT]-[{ALPHABET}]{{{LENGTH}}}")
"""The format of an incident reference: `A-` for an emergency, `T-` for a test alarm."""


def typed_reference(typed: str) -> str:
    """Return the reference that a text may be, also without its `A-`; otherwise an empty string."""
    letters = re.sub("[ -]", "", typed.upper())
    reference = f"{letters[:-LENGTH] or 'A'}-{letters[-LENGTH:]}"
    return reference if REFERENCE.fullmatch(reference) else ""


def new_reference() -> str:
    """Return a random incident reference (one of 700 million). The spool rejects a duplicate."""
    return "A-" + "".join(secrets.choice(ALPHABET) for _ in range(LENGTH))


def reference_for(key: str) -> str:
    """Derive an incident reference from an Idempotency-Key, so that a retry finds the same
    report.
    """
    number = int.from_bytes(hashlib.sha256(f"emergency\0{key}".encode()).digest())
    letters = []
    for _ in range(LENGTH):
        number, rest = divmod(number, len(ALPHABET))
        letters.append(ALPHABET[rest])
    return "A-" + "".join(letters)


def test_reference_for(key: str) -> str:
    """Derive a test alarm's reference from a key."""
    return f"T{reference_for(key)[1:]}"


def new_issue_reference() -> str:
    """Return a random problem report reference, prefixed `F-`."""
    return f"F{new_reference()[1:]}"


def is_test(reference: str) -> bool:
    """Return whether the reference belongs to a test call or test alarm."""
    return reference == TEST or reference.startswith("T-")


def is_reference(text: str) -> bool:
    """Return whether `text` is a well-formed incident reference, and so safe as a file name."""
    return REFERENCE.fullmatch(text) is not None

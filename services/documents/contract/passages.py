"""Fingerprints by which the services recognise a shielded text without storing another copy."""

from __future__ import annotations

import hashlib


def passages_of(*texts: str) -> frozenset[str]:
    """Return a hash of each non-empty line, ignoring differences in white space."""
    lines = (" ".join(line.split()) for text in texts for line in text.splitlines())
    return frozenset(hashlib.sha256(line.encode()).hexdigest()[:32] for line in lines if line)

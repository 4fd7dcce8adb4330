"""Normalise and anonymise manual searches before they are stored."""

from __future__ import annotations

import re

LONGEST_QUESTION = 100
_PERSONAL_DATA = re.compile(r"@|\d[\d\s.-]{5,}")
"""Personal data in a search: an e-mail address, or a phone, case or identity number."""


def normalise_question(text: str) -> str:
    """Return the normalised search, or an empty string if it has personal data or no letters."""
    requested = " ".join(text.lower().split()).strip(" ?!.,")[:LONGEST_QUESTION]
    has_content = any(sign.isalpha() for sign in requested)
    return requested if has_content and not _PERSONAL_DATA.search(requested) else ""

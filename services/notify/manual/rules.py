"""What is kept of a question that the manual does not answer."""

from __future__ import annotations

import re

LONGEST_QUESTION = 100
_NAMES_SOMEBODY = re.compile(r"@|\d[\d\s.-]{5,}")
"""An e-mail address, a phone number or the number of a case or a person."""


def kept_question(words: str) -> str:
    """The question as it is counted; empty for what could tell who asked, or is no question."""
    asked = " ".join(words.lower().split()).strip(" ?!.,")[:LONGEST_QUESTION]
    says_something = any(sign.isalpha() for sign in asked)
    return asked if says_something and not _NAMES_SOMEBODY.search(asked) else ""

"""Detection of text that an email client would turn into a link."""

from __future__ import annotations

import re
from functools import lru_cache
from pathlib import Path

_SCHEME = re.compile(r"://|\bwww\.|\w\.[^\W\d_]{2,}/", re.IGNORECASE)
_DOMAIN = re.compile(r"\w[.\u3002\uff0e\uff61]([^\W\d_]{2,})")
"""Matches a dot between two words, including the three characters that IDNA 2003 reads as dots."""


def holds_link(text: str) -> bool:
    """Return whether the text contains a URL, domain name or email address."""
    endings = {found.lower() for found in _DOMAIN.findall(text)}
    return bool(_SCHEME.search(text)) or not endings.isdisjoint(_top_level_domains())


@lru_cache(maxsize=1)
def _top_level_domains() -> frozenset[str]:
    """Return the IANA top-level domains, so that "A.S", "Nr.1" and "St.Olavs" are not links."""
    return frozenset(Path(__file__).with_name("top_level_domains.txt").read_text("utf-8").split())

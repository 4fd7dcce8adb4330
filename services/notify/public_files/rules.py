"""Slugs and picture validation for news articles and manual chapters."""

from __future__ import annotations

import re
from collections.abc import Collection
from functools import lru_cache
from itertools import count

from markdown_it import MarkdownIt
from markdown_it.token import Token

from services.chassis.messages import FieldError, InvalidRequest
from services.notify.contract.types.texts import Texts

OWN_PICTURE = "bilde:"
"""The URL prefix that refers to one of the page's own pictures."""
LONGEST_SLUG = 60
_SPELLED = str.maketrans({"æ": "ae", "ø": "o", "å": "a", "ö": "o", "ä": "a", "é": "e"})
_APART = re.compile("[^a-z0-9]+")


def slug_of(title: str, taken: Collection[str]) -> str:
    """Return a slug such as `fagdag-8-mars` for `Fagdag 8. mars!`, numbered if it is taken."""
    words = _APART.sub("-", title.lower().translate(_SPELLED)).strip("-")
    slug = words[:LONGEST_SLUG].rstrip("-")
    slug = slug if len(slug) > 2 else f"nyhet-{slug}".rstrip("-")
    numbered = (f"{slug}-{number}" for number in count(2))
    return slug if slug not in taken else next(each for each in numbered if each not in taken)


def ensure_own_pictures(text: Texts, field: str = "body") -> None:
    """Raise InvalidRequest for Markdown pictures that would not be displayed.

    Pages load nothing from other sites, and their own pictures must be on a line by themselves.
    """
    shown = [language for language, each in text.items() if _has_foreign_picture(each)]
    if shown:
        raise InvalidRequest(
            errors=[FieldError(field=f"{field}.{each}", code="picture_not_shown") for each in shown]
        )


def _has_foreign_picture(text: str) -> bool:
    return any(
        part.type == "image" and not _is_own_block(block, part)
        for block in _reader().parse(text)
        for part in block.children or []
    )


def _is_own_block(block: Token, picture: Token) -> bool:
    source = str(picture.attrGet("src") or "")
    return source.startswith(OWN_PICTURE) and block.level == 1 and block.children == [picture]


@lru_cache(maxsize=1)
def _reader() -> MarkdownIt:
    return MarkdownIt("commonmark")

"""RSS 2.0 feed responses."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from email.utils import format_datetime
from html import escape
from typing import Any
from xml.etree.ElementTree import Element, SubElement, tostring

from fastapi import Response

from services.chassis.text import clean_text

MEDIA_TYPE = "application/rss+xml"
RESPONSES: dict[int | str, dict[str, Any]] = {200: {"content": {MEDIA_TYPE: {}}}}
"""The OpenAPI `responses` entry of a feed route."""


@dataclass(frozen=True)
class Entry:
    """A feed item. Its URL (`address`) is also its permanent GUID."""

    title: str
    description: str
    address: str
    published_at: datetime | None


def as_feed(
    title: str, description: str, address: str, language: str, entries: Iterable[Entry]
) -> Response:
    """Render the entries, in order, as an RSS feed.

    `address` is the URL of the page listing them.
    """
    rss = Element("rss", version="2.0")
    channel = SubElement(rss, "channel")
    _add(channel, title=title, link=address, description=description, language=language)
    for entry in entries:
        item = SubElement(channel, "item")
        _add(
            item,
            title=entry.title,
            description=_as_html(entry.description),
            link=entry.address,
            guid=entry.address,
        )
        if entry.published_at:
            _add(item, pubDate=format_datetime(entry.published_at))
    written: bytes = tostring(rss, encoding="utf-8", xml_declaration=True)
    return Response(written, media_type=MEDIA_TYPE)


def _as_html(text: str) -> str:
    """Escape plain text as HTML, since feed readers render descriptions as HTML."""
    return escape(clean_text(text), quote=False).replace("\n", "<br>\n")


def _add(parent: Element, **texts: str) -> None:
    """Add child elements, stripping the control characters that XML forbids even when escaped."""
    for tag, text in texts.items():
        SubElement(parent, tag).text = clean_text(text)

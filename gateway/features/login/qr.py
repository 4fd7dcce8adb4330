"""Renders QR codes as inline SVG without styles, to comply with the content security policy."""

from __future__ import annotations

import segno
from markupsafe import Markup


def qr(text: str, title: str) -> Markup:
    """Return a scalable black-on-white QR code. `title` is its label for screen readers."""
    drawn = segno.make(text, micro=False, error="m").svg_inline(
        omitsize=True, border=4, light="#fff", svgclass="qr", lineclass=None, title=title
    )
    return Markup(drawn)  # noqa: S704 - segno escapes the title

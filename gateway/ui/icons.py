"""Inline SVG icons, which inherit the text colour and need no extra request."""

from __future__ import annotations

import re
from functools import cache

from markupsafe import Markup

from gateway.ui.bundle import icon_source

_TAG = re.compile(r"<svg\b[^>]*>")


@cache
def icon(name: str) -> Markup:
    """Return an Aksel icon as inline SVG, hidden from screen readers since it is decorative."""
    drawing = _TAG.sub(
        '<svg class="icon" viewBox="0 0 24 24" fill="none" aria-hidden="true" focusable="false">',
        icon_source(name),
        count=1,
    )
    return Markup(re.sub(r">\s+<", "><", drawing.strip()))  # noqa: S704 - a file of a pinned package

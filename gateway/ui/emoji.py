"""Hiding of decorative emoji from screen readers."""

from __future__ import annotations

import re

from markupsafe import Markup, escape

_EMOJI = re.compile("[\U0001f000-\U0001faff\u2600-\u27bf\u2b00-\u2bff\ufe0f\u200d\u20e3]+")


def with_hidden_emoji(text: str) -> Markup:
    """Escape a text and wrap its emoji in `aria-hidden` spans."""
    shown = _EMOJI.sub(
        lambda found: f'<span aria-hidden="true">{found[0]}</span>', str(escape(text))
    )
    return Markup(shown)  # noqa: S704 - the text is escaped


def without_emoji(text: str) -> str:
    """Remove emoji, for plain-text contexts such as the window title."""
    return " ".join(_EMOJI.sub(" ", text).split())

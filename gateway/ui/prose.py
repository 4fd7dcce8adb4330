"""Rendering of editors' Markdown to HTML. Raw HTML in the source is escaped."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from itertools import groupby
from operator import attrgetter
from typing import Any, Literal, NamedTuple

from markdown_it import MarkdownIt
from markupsafe import Markup

from gateway.ui.emoji import with_hidden_emoji
from gateway.ui.manual.chapter import PICTURE

_BULLETS = ("•", "·", "▪", "◦", "‣", "\uf0b7")
"""Bullet characters in lists pasted from Word, which Markdown would merge into one paragraph."""
FREEZE = "{{freeze}}"
"""The placeholder that an editor inserts to show the current freeze windows."""


class Piece(NamedTuple):
    """A segment of an editor's text.

    `value` is Markdown, or the ID of an image described by `alt`.
    """

    kind: Literal["text", "freeze", "picture"]
    value: str = ""
    alt: str = ""


def as_html(source: str, anchors: Mapping[str, str] | None = None) -> Markup:
    """Render Markdown to HTML. Headings are demoted one level, since the page title is the `h1`.

    `anchors` maps heading texts to their `id` attributes.
    """
    lines = [_as_list_item(line) for line in source.splitlines()]
    lowered = [f"#{line}" if line.startswith("#") else line for line in lines]
    shown = _reader().render("\n".join(lowered), {"anchors": anchors or {}})
    return Markup(shown)  # noqa: S704 - made with html off: tags are escaped


def _as_list_item(line: str) -> str:
    bare = without_bullet(line)
    return line if bare == line.strip() else f"- {bare}"


def without_bullet(line: str) -> str:
    """Return a line without its leading pasted bullet character."""
    written = line.strip()
    return written[1:].lstrip() if written.startswith(_BULLETS) else written


def pieces_of(source: str) -> list[Piece]:
    """Split Markdown into text segments, images and freeze window placeholders."""
    lines = source.replace(FREEZE, f"\n{FREEZE}\n").splitlines()
    pieces: list[Piece] = []
    for kind, found in groupby(map(_piece, lines), key=attrgetter("kind")):
        same = list(found)
        pieces += [Piece(kind, "\n".join(each.value for each in same))] if kind == "text" else same
    return pieces


def _piece(line: str) -> Piece:
    picture = PICTURE.fullmatch(line.strip())
    if picture:
        return Piece("picture", picture[2], picture[1])
    return Piece("freeze") if line == FREEZE else Piece("text", line)


def _text(_renderer: Any, tokens: Any, at: int, _options: Any, _env: Any) -> str:
    return str(with_hidden_emoji(tokens[at].content))  # Markup would escape the preceding HTML


def _heading(renderer: Any, tokens: Any, at: int, options: Any, env: Any) -> str:
    anchor = env["anchors"].get(tokens[at + 1].content)
    if anchor:
        tokens[at].attrSet("id", anchor)
    return str(renderer.renderToken(tokens, at, options, env))


@lru_cache(maxsize=1)
def _reader() -> MarkdownIt:
    reader = MarkdownIt("commonmark", {"html": False, "linkify": False}).enable("table")
    reader.add_render_rule("text", _text)
    reader.add_render_rule("heading_open", _heading)
    return reader

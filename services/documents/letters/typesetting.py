"""Render a layout's JSON input with Typst as a tagged PDF conforming to PDF/UA-1 and PDF/A-2a."""

from __future__ import annotations

import base64
import json
import re
from collections import deque
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, cast

import typst

from services.chassis.text import without_invisible

REPLACEMENT = "□"
_MISSING = re.compile(r'the text `"([^`]+)"` could not be displayed')
_ESCAPE = re.compile(r"\\u\{([0-9a-f]{1,6})\}")
_VARIANT = re.compile(r"[\ufe00-\ufe0f\U0001f3fb-\U0001f3ff\U000e0020-\U000e01ef]")
"""Matches Unicode variation selectors, skin tones and tags, for which the fonts have no glyphs."""
LAYOUTS = Path(__file__).with_name("layouts")
LAYOUT = 5
"""The layout version of new letters.

Stored letters refer to their layout version, so add a new layout instead of editing an old one.
"""
CONTENTS, MANUAL = "contents", "manual"
"""Layouts whose input is never stored, and which may therefore be edited."""
FALLBACK_FONTS = tuple(
    Path("/usr/share/fonts/truetype", folder) for folder in ("noto", "wqy", "ancient-scripts")
)
"""Optional font folders, from Debian's fonts-noto-core, fonts-wqy-microhei and fonts-symbola."""


def printable(text: str) -> str:
    """Normalise line breaks and remove invisible characters, which older stored text can have."""
    return _VARIANT.sub("", without_invisible(text))


def missing_glyphs(error: typst.TypstError) -> frozenset[str]:
    """Return the characters that Typst found in no font; empty for any other error.

    Typst reports a whole cluster, such as a letter with its accent. Every font has the ASCII part.
    """
    clusters = "".join(_MISSING.findall(error.diagnostic))
    characters = _ESCAPE.sub(lambda escape: chr(int(escape[1], 16)), clusters)
    return frozenset(character for character in characters if not character.isascii())


def with_squares(text: str, missing: frozenset[str]) -> str:
    """Replace each missing character with a square."""
    return "".join(REPLACEMENT if character in missing else character for character in text)


class Typesetter:
    """A pool of compilers with Typst's embedded fonts and the fonts in the given folders."""

    def __init__(self, font_folders: tuple[Path, ...] = ()) -> None:
        self._font_folders = [str(folder) for folder in font_folders]
        # A Typst compiler caches fonts and layouts, and renders one document at a time.
        self._idle: deque[typst.Compiler] = deque()

    def render(self, sheet: dict[str, Any], folder: Path) -> bytes:
        """Return the PDF. Raises TypstError, also for a glyph that no font has."""
        try:
            compiler = self._idle.pop()
        except IndexError:
            compiler = typst.Compiler(
                ignore_system_fonts=True, font_paths=self._font_folders, root=str(LAYOUTS)
            )
        inputs = {"sheet": json.dumps(sheet, ensure_ascii=False)}
        if logo := sheet.get("logo"):  # Typst cannot decode base64
            inputs["logo"] = json.dumps(list(base64.b64decode(logo)))
        try:
            pdf = compiler.compile(
                input=str(folder / f"{sheet['layout']}.typ"),
                root=str(folder),
                format="pdf",
                sys_inputs=inputs,
                pdf_standards=["ua-1", "a-2a"],
                timestamp=sheet["timestamp"],
            )
        finally:
            self._idle.append(compiler)
        return cast(bytes, pdf)

    def render_with_squares(self, sheet: dict[str, Any], folder: Path) -> bytes:
        """Return the PDF with a square in place of each character that no font has.

        PDF/UA and PDF/A forbid missing glyphs.
        """
        while True:
            try:
                return self.render(sheet, folder)
            except typst.TypstError as error:
                replaced = _apply(sheet, partial(with_squares, missing=missing_glyphs(error)))
                if replaced == sheet:
                    raise
                sheet = replaced


_with_embedded_fonts = Typesetter()
_with_fallback_fonts = Typesetter(FALLBACK_FONTS)


def typeset(sheet: dict[str, Any], folder: Path = LAYOUTS) -> bytes:
    """Render the layout input `sheet` as a PDF, with the layout and images in `folder`.

    The fallback fonts are loaded only if the text needs them. Any other input gives the same bytes
    on every machine.
    """
    sheet = _apply(sheet, printable)
    try:
        return _with_embedded_fonts.render(sheet, folder)
    except typst.TypstError as error:
        if not missing_glyphs(error):
            raise
    try:
        return _with_fallback_fonts.render_with_squares(sheet, folder)
    except typst.TypstError:
        # An installed font that PDF/UA or PDF/A rejects must not block the letter.
        return _with_embedded_fonts.render_with_squares(sheet, folder)


def _apply(value: Any, change: Callable[[str], str]) -> Any:
    """Apply the function to every string in the layout's JSON input."""
    if isinstance(value, str):
        return change(value)
    if isinstance(value, list | tuple):
        return [_apply(each, change) for each in value]
    if isinstance(value, dict):
        return {name: _apply(each, change) for name, each in value.items()}
    return value

"""Convert the HTML body of a mail to plain text, with quotes marked by `>`."""

from __future__ import annotations

import re
from html.parser import HTMLParser

_SPACES = re.compile(r"\s+")
_BLOCKS = frozenset(
    {"p", "div", "li", "tr", "table", "ul", "ol", "dt", "dd", "hr", "pre", "blockquote", "caption"}
    | {"section", "article", "header", "footer", "address", "h1", "h2", "h3", "h4", "h5", "h6"}
)
_HIDDEN = frozenset({"style", "script", "title", "xml"})
_MAX_QUOTE_MARKS = 5


def html_to_text(html: str) -> str:
    """Return the visible text. Table cells are separated by `|`, and links keep their target."""
    converter = _Converter()
    # `<![` makes HTMLParser raise on an unknown keyword, and `close()` is quadratic on unfinished
    # tags. The added tag flushes the last text instead.
    converter.feed(html.replace("<![", "<!") + "<p>")
    return "\n".join([*converter.lines, converter.rawdata.removesuffix("<p>")])


class _Converter(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.lines: list[str] = []
        self._line: list[str] = []
        self._hidden = ""
        self._blockquotes: list[bool] = []
        self._quote_depth = 0
        self._preformatted = False
        self._in_cell = False
        self._cells = 0
        self._link = ""
        self._numbers: list[int | None] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Start a line, cell, quote, list or link."""
        attributes = {name: value or "" for name, value in attrs}
        if tag == "br" or tag in _BLOCKS:
            self._break(tag)
        if tag in _HIDDEN:
            self._hidden = tag
        elif tag == "body":
            self._hidden = ""
        elif tag == "blockquote":
            # Gmail indents the sender's own text with a borderless blockquote.
            is_quote = "border:none" not in attributes.get("style", "").replace(" ", "")
            self._blockquotes.append(is_quote or attributes.get("type") == "cite")
            self._quote_depth += self._blockquotes[-1]
        elif tag in ("td", "th"):
            self._line.append(" | " if self._cells else "")
            self._cells += 1
            self._in_cell = True
        elif tag == "a":
            self._link = attributes.get("href", "")
        else:
            self._format(tag)

    def handle_endtag(self, tag: str) -> None:
        """End what `handle_starttag` started; a stray end tag is harmless."""
        if tag in _BLOCKS:
            self._break(tag)
        if tag == self._hidden:
            self._hidden = ""
        elif tag == "blockquote" and self._blockquotes:
            self._quote_depth -= self._blockquotes.pop()
        elif tag in ("ol", "ul") and self._numbers:
            self._numbers.pop()
        elif tag == "pre":
            self._preformatted = False
        elif tag == "a":
            if self._link.startswith("http") and self._link not in "".join(self._line[-9:]):
                self._line.append(f" <{self._link}>")
            self._link = ""

    def handle_data(self, data: str) -> None:
        """Add text to the current line."""
        if self._hidden:
            return
        first, *others = data.split("\n") if self._preformatted else [data]
        self._line.append(first)
        for line in others:
            self._break("br")
            self._line.append(line)

    def _format(self, tag: str) -> None:
        if tag == "pre":
            self._preformatted = True
        elif tag == "sup":  # 10<sup>3</sup> must not become 103
            self._line.append("^")
        elif tag in ("ol", "ul"):
            self._numbers.append(0 if tag == "ol" else None)
        elif tag == "li" and self._numbers and (number := self._numbers[-1]) is not None:
            self._numbers[-1] = number + 1
            self._line.append(f"{number + 1}. ")

    def _break(self, tag: str) -> None:
        if self._in_cell and tag in ("p", "div"):  # Outlook wraps every cell's text in a paragraph
            self._line.append(" ")
            return
        if tag in ("tr", "table"):
            self._in_cell, self._cells = False, 0
        line = _SPACES.sub(" ", "".join(self._line)).strip()
        self._line.clear()
        if line or tag == "br":
            self.lines.append("> " * min(self._quote_depth, _MAX_QUOTE_MARKS) + line)

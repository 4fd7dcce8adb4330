"""Field labels in the error summary (WCAG 2.2, 3.3.1 and 3.3.3).

The template renders the summary before the fields, so the labels are inserted into the finished
HTML.
"""

from __future__ import annotations

import re

_NAMELESS = re.compile(r'<a href="#(?P<id>[\w-]+)"\s+data-nameless>')
_LABELS = (
    re.compile(r'<label for="(?P<id>[\w-]+)">(?P<words>.*?)</label>', re.DOTALL),
    re.compile(
        r'<fieldset class="field"[^>]* id="(?P<id>[\w-]+)"[^>]*>\s*<legend>(?P<words>.*?)</legend>',
        re.DOTALL,
    ),
)
_OPTIONAL = re.compile(r'<span class="optional">.*?</span>', re.DOTALL)
_MARKUP = re.compile(r"<[^>]*>")


def with_field_labels(page: str) -> str:
    """Prefix each link in the error summary with the label of the field that it points to."""
    if " data-nameless>" not in page:
        return page
    words = {
        label["id"]: _plain(label["words"])
        for pattern in _LABELS
        for label in pattern.finditer(page)
    }
    return _NAMELESS.sub(lambda link: _named(link["id"], words.get(link["id"], "")), page)


def _named(field: str, text: str) -> str:
    return f'<a href="#{field}">' + (f"{text}: " if text else "")


def _plain(label: str) -> str:
    """Strip the markup from a label.

    The text comes from rendered HTML, so it is already escaped.
    """
    return " ".join(_MARKUP.sub("", _OPTIONAL.sub("", label)).split())

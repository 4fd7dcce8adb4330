"""Parsing of XML from the archive. It avoids lxml, whose bundled libxml2 is updated slowly."""

from __future__ import annotations

from xml.etree.ElementTree import Element, ParseError, TreeBuilder, XMLParser


class _WithoutDoctype(TreeBuilder):
    """Rejects document type declarations, and with them all entity definitions."""

    def doctype(self, *_declaration: str | None) -> None:
        raise ParseError("document type declaration")


def parse(xml: bytes) -> Element | None:
    """Return the root element, or None if the XML is malformed or declares a document type."""
    parser = XMLParser(target=_WithoutDoctype())  # noqa: S314  # the target rejects entities
    try:
        parser.feed(xml)
        root: Element = parser.close()
    except ParseError, ValueError, LookupError:  # the last two: an unsupported encoding
        return None
    return root

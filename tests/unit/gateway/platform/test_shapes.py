"""Parsing of lines and areas typed beside the map."""

from __future__ import annotations

from gateway.ui.positions import read_shapes, write_shapes


def test_empty_line_separates_two_shapes() -> None:
    text = "60.39, 5.32\r\n60,391 5,321\r\n\r\n \r\n60.4, 5.4\r\n60.5, 5.5\r\n"
    first, second = read_shapes(text)
    assert first == [{"lat": "60.39", "lon": "5.32"}, {"lat": "60.391", "lon": "5.321"}]
    assert write_shapes([second]) == "60.4, 5.4\n60.5, 5.5"


def test_unparsable_text_is_passed_through_unchanged() -> None:
    text = "60.39, 5.32\nved brua"
    assert read_shapes(text) == text
    assert write_shapes(text) == text
    assert read_shapes(" \n") == []

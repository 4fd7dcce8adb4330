"""Positions as maps and GPS receivers write them."""

from __future__ import annotations

import pytest

from gateway.ui.positions import read_position
from gateway.ui.property_points import shown_point


@pytest.mark.parametrize(
    "typed",
    [
        "60.39130, 5.32210",
        "60,39130 5,32210",
        "60,39130° N, 5,32210° Ø",
        "\u200e60.39130°N 5.32210°E",
        "(60.39130, 5.32210)",
        "N 60.39130 E 5.32210",
        "5,32210° Ø, 60,39130° N",
        "60°23'28.7\"N 5°19'19.6\"E",
        "N 60° 23,478′ Ø 5° 19,326′",
    ],
)
def test_a_position_is_read(typed: str) -> None:
    position = read_position(typed)
    assert position is not None
    assert [float(part) for part in position] == pytest.approx([60.3913, 5.3221], abs=2e-5)


def test_west_is_negative() -> None:
    assert read_position("70,98° N, 8,48° V") == ("70.98", "-8.48")


@pytest.mark.parametrize("typed", ["ved kummen", "60.39° N, 5.32° N", "60°75'N 5°19'E", "60.39"])
def test_other_text_is_not_a_position(typed: str) -> None:
    assert read_position(typed) is None


def test_an_unreadable_position_does_not_make_the_address_count_as_found():
    shown = shown_point({"address": "Kaien 2", "lat": "ved sjøen", "lon": "ved sjøen"})
    assert shown == {"found": "", "point": "", "position": "ved sjøen"}

"""Names from Enhetsregisteret in ordinary capitalisation."""

from __future__ import annotations

import pytest

from services.chassis.norway.firm_names import in_ordinary_case


@pytest.mark.parametrize(
    ("registered", "offered"),
    [
        ("GRAVLUND OG SØNNER ENTREPRENØR AS", "Gravlund og Sønner Entreprenør AS"),
        ("FALL & FLOM VA-RÅDGIVING DA", "Fall & Flom VA-Rådgiving DA"),
        ("I RØR 24 KLM VVS", "I Rør 24 KLM VVS"),
        ("McRør AS", "McRør AS"),
    ],
)
def test_capitals_are_lowered_except_in_abbreviations(registered: str, offered: str) -> None:
    assert in_ordinary_case(registered) == offered

"""An administrator configures the deactivation of unused accounts."""

from __future__ import annotations

PAGE = "/oppsett/ubrukte-kontoer"
FIELDS = ("warn_days", "rest_days", "erase_days")


def test_too_short_periods_are_rejected_and_valid_ones_saved(new_tab):
    tab = new_tab("administrator", "/oppsett").follow(within=f"a[href='{PAGE}']")
    before = [tab.value(name) for name in FIELDS]
    tab.fill("warn_days", "30")
    tab.fill("erase_days", "aldri")
    tab.press("Lagre")
    assert len(tab.all(".summary li")) == 2
    assert tab.value("warn_days") == "30"
    tab.open(PAGE)
    assert [tab.value(name) for name in FIELDS] == before

    tab.fill("erase_days", "400")
    assert tab.press("Lagre").path == "/oppsett"
    assert tab.open(PAGE).value("erase_days") == "400"

"""The administration menu of the operator portal."""

from __future__ import annotations

import pytest

from gateway.ui import navigation
from gateway.ui.navigation import ADMINISTRATION, administration_for
from tests.unit.gateway.people import SIGRID


@pytest.mark.parametrize(
    ("roles", "places"),
    [
        (
            ["caseworker"],
            ["/standardtekster", "/soner", "/regler", "/nedetid", "/oppsett", "/meldinger"],
        ),
        (
            ["auditor"],
            [
                "/standardtekster",
                "/soner",
                "/regler",
                "/nedetid",
                "/ansatte",
                "/oppsett",
                "/api-nokler",
                "/sporing",
                "/meldinger",
            ],
        ),
        (
            ["editor"],
            ["/soner", "/nedetid", "/kontaktpunkter", "/hjelpesider", "/oppsett", "/meldinger"],
        ),
        (["administrator"], [place.href for place in ADMINISTRATION if place.roles != ("editor",)]),
    ],
)
def test_menu_lists_the_pages_that_the_roles_may_open(roles: list[str], places: list[str]) -> None:
    somebody = SIGRID.model_copy(update={"roles": frozenset(roles)})
    assert [place.href for place in administration_for(somebody)] == places


def test_header_highlights_an_entry_on_every_administration_page() -> None:
    somebody = SIGRID.model_copy(update={"roles": frozenset({"administrator", "editor"})})
    unmarked = [
        each.href for each in ADMINISTRATION if not navigation.menu_for(somebody, each.href).current
    ]
    assert unmarked == []

"""The administration menu of the operator portal."""

from __future__ import annotations

import pytest

from gateway.features.administration.operator.setup import MENU, menu_for
from gateway.ui import navigation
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
        (["administrator"], [place.href for place in MENU if place.roles != ("editor",)]),
    ],
)
def test_menu_lists_the_pages_that_the_roles_may_open(roles: list[str], places: list[str]) -> None:
    somebody = SIGRID.model_copy(update={"roles": frozenset(roles)})
    assert [place.href for place in menu_for(somebody)] == places


def test_header_highlights_an_entry_on_every_administration_page() -> None:
    somebody = SIGRID.model_copy(update={"roles": frozenset({"administrator", "editor"})})
    unmarked = [each.href for each in MENU if not navigation.menu_for(somebody, each.href).current]
    assert unmarked == []

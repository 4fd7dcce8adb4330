"""The administration menu of the operator portal."""

from __future__ import annotations

import pytest

from gateway.features.administration.operator.setup import MENU, menu_for
from gateway.ui import rendering
from tests.unit.gateway.people import SIGRID


@pytest.mark.parametrize(
    ("roles", "places"),
    [
        (["caseworker"], ["/soner", "/nedetid", "/oppsett", "/meldinger"]),
        (["auditor"], ["/soner", "/nedetid", "/oppsett", "/sporing", "/meldinger"]),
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


def test_header_highlights_administration_on_its_pages() -> None:
    made = rendering.environment()
    assert made.loader is not None
    written, _, _ = made.loader.get_source(made, "operator/header.html")
    marked = written.split('"/administrasjon": [')[1].split("]")[0]
    assert sorted(marked.replace('"', "").split(", ")) == sorted(place.href for place in MENU)

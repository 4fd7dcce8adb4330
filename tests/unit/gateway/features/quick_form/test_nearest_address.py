"""A position from an offline form names a property only if no neighbour can be nearer."""

from __future__ import annotations

import pytest

from gateway.features.quick_form.answers import clearly_nearest
from gateway.platform.addresses.models import AddressHit
from services.chassis.norway import Property


def _hit(bnr: int, metres: float | None) -> AddressHit:
    place = Property(kommunenr="4601", gnr=1, bnr=bnr)
    return AddressHit(
        address="", postcode="", town="", municipality="", property=place, metres=metres
    )


@pytest.mark.parametrize(
    ("hits", "accuracy", "chosen"),
    [
        pytest.param([(2, 22), (1, 3)], 5, 1, id="clear"),
        pytest.param([(1, 3), (2, 22)], 10, None, id="inaccurate"),
        pytest.param([(1, 9), (2, 11)], 5, None, id="between two"),
        pytest.param([(1, 9), (1, 11)], 5, 1, id="two entrances of one property"),
        pytest.param([(1, 80)], 5, None, id="far from the only address"),
        pytest.param([(1, None)], 5, None, id="a match for typed text"),
        pytest.param([], 5, None, id="no address"),
    ],
)
def test_the_nearest_address_must_be_certain(
    hits: list[tuple[int, float | None]], accuracy: int, chosen: int | None
) -> None:
    found = clearly_nearest([_hit(*each) for each in hits], accuracy)
    assert (found.property.bnr if found else None) == chosen

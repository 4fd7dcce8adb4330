"""Which property a repair order is for. See docs/repair-orders.md."""

from __future__ import annotations

import pytest

from services.cases.repair_orders.rules import is_same_place
from services.chassis.norway import Property

ORDERED = Property(kommunenr="4601", gnr=164, bnr=123, fnr=1, snr=1, address="Storgata 1, H0101")


@pytest.mark.parametrize(
    ("changes", "is_same"),
    [
        ({"fnr": 0, "snr": 0, "address": ""}, True),
        ({"address": "Storgaden 1"}, True),
        ({"fnr": 2}, False),
        ({"snr": 2}, False),
        ({"address": "Storgata 1, H0201"}, False),
    ],
)
def test_a_notice_may_omit_the_lease_section_and_address_but_not_contradict_them(changes, is_same):
    assert is_same_place([ORDERED], [ORDERED.model_copy(update=changes)]) is is_same

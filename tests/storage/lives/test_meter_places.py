"""Where a job leaves its meters in the register. See docs/meters.md."""

from __future__ import annotations

from services.cases.contract.operations.meters import ListMeters
from tests.storage.lives.other_cases import PLACE
from tests.storage.lives.test_meter_billing import accept, on_paper
from tests.storage.lives.test_meters import ROW, load, look_up


def test_a_meter_that_two_houses_have_removed_is_a_conflict(life):
    load(life, ROW)
    accept(life, on_paper(life, ago=6))
    neighbour = PLACE | {"bnr": 7, "address": "Storgata 3"}
    accept(life, on_paper(life, new="1002", properties=[neighbour]))

    assert [x.number for x in life.call("staff", ListMeters(conflicts=True)).items] == ["1000"]


def test_a_new_meter_gets_the_flat_of_the_one_that_it_replaces(life):
    load(life, ROW | {"flat": "H0101"}, ROW | {"number": "2000", "flat": "H0201"})
    accept(life, on_paper(life))
    accept(life, on_paper(life, "2000", "2001"))

    found = [look_up(life, address=f"Storgata 1, {flat}") for flat in ("H0101", "H0201")]
    assert found == ["1001", "2001"]

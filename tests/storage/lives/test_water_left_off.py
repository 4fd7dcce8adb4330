"""Water that stays off after an emergency is on the lists until it is on again."""

import pytest

from services.notify.contract.operations.closing import ReopenIncident, ResolveIncident
from services.notify.contract.operations.handling import RecordStep
from services.notify.contract.operations.reporting import WriteDownReport

PAGES = ("/hendelser", "/tavle", "/dagens-jobber", "/bestillinger")


def closed(life, water):
    report = {"description": "Brudd", "severity": 3, "reporter": {"name": "Kari", "phone": ""}}
    written = life.call("staff", WriteDownReport(place={"address": "Kaien 2"}, **report))
    on = {"reference": written.reference}
    life.call("staff", RecordStep(**on, step="shut_off"))
    life.call("staff", ResolveIncident(**on, water=water, note="Stengt"))
    return written.reference


def listing(life):
    return [path for path in PAGES if "Kaien 2" in life.town.shown(path)]


@pytest.mark.parametrize(("water", "pages"), [("stays_off", [*PAGES]), ("on", [])])
def test_the_place_is_listed_only_if_the_water_stays_off(life, water, pages):
    closed(life, water)

    assert listing(life) == pages


def test_turning_it_on_ends_the_listing_also_after_reopening(life):
    reference = closed(life, "stays_off")
    life.town.post(f"/vannet-er-pa/{reference}", {})

    assert listing(life) == []
    assert life.call("staff", ReopenIncident(reference=reference)).state == "water_on"

"""Give the demo utility a few fictional prices."""

from __future__ import annotations

from pathlib import Path

import yaml

from deploy.local.demo.history.people import LAST_YEAR, People
from deploy.local.demo.history.timeline import Script, Story, Timeline
from services.cases.contract.operations.fees import AddPrice
from services.chassis.clock import OSLO

PRICES = Path(__file__).with_name("prices.yaml")


def story(timeline: Timeline, people: People) -> Story:
    """Add the prices a year ago, so that the demo's cases and orders form an invoice basis."""
    script, at = Script(timeline, "prices"), timeline.at(LAST_YEAR - 1, 6)
    yield at
    day = at.astimezone(OSLO).date()
    for price in yaml.safe_load(PRICES.read_text(encoding="utf-8")):
        script.call(AddPrice(applies_from=day, **price), people.staff("administrator")[0])

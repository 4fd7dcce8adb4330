"""Set up the demo utility's routing rules, and a unit that gives opinions."""

from __future__ import annotations

from pathlib import Path

import yaml

from deploy.local.demo.history.people import LAST_YEAR, People
from deploy.local.demo.history.timeline import Script, Story, Timeline
from services.cases.contract.operations.case_rules import AddCaseRule
from services.cases.contract.operations.opinions import AddUnit

RULES = Path(__file__).with_name("routing_rules.yaml")
UNIT_MEMBER = "sone@vann.example"


def story(timeline: Timeline, people: People) -> Story:
    """Add the unit a year ago and the rules last week. Automatic acceptance stays off."""
    script = Script(timeline, "case_handling")
    yield timeline.at(LAST_YEAR - 1, 6)
    administrator = people.staff("administrator")[0]
    script.call(AddUnit(name="Drift", member_ids=[people[UNIT_MEMBER].user_id]), administrator)
    yield timeline.at(5, 6)
    specialist = people["saksbehandler2@vann.example"].user_id
    for rule in yaml.safe_load(RULES.read_text(encoding="utf-8")):
        request = AddCaseRule(kind="routing", enabled=True, to_caseworker=specialist, **rule)
        script.call(request, administrator)

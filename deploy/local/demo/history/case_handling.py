"""Set up the demo utility's routing rules, and a unit that gives opinions."""

from __future__ import annotations

from deploy.local.demo.history.people import LAST_YEAR, People
from deploy.local.demo.history.timeline import Script, Story, Timeline
from services.cases.contract.operations.case_rules import AddCaseRule
from services.cases.contract.operations.opinions import AddUnit

UNIT_MEMBER = "sone@vann.example"


def story(timeline: Timeline, people: People) -> Story:
    """Add the unit a year ago and the rules last week. Automatic acceptance stays off."""
    script = Script(timeline, "case_handling")
    yield timeline.at(LAST_YEAR - 1, 6)
    administrator = people.staff("administrator")[0]
    script.call(AddUnit(name="Drift", member_ids=[people[UNIT_MEMBER].user_id]), administrator)
    yield timeline.at(5, 6)
    specialist = people["saksbehandler2@vann.example"].user_id
    for name, case_type, answers in (
        ("Store vannmålere", "VMAL", {"meter_size": ["dn40", "larger"]}),
        ("Fettutskillere", "PASL-FETT", {}),
    ):
        rule = AddCaseRule(
            kind="routing",
            name=name,
            enabled=True,
            case_type=case_type,
            answers=answers,
            to_caseworker=specialist,
        )
        script.call(rule, administrator)
